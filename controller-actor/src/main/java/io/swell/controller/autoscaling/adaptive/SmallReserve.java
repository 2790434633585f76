package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.WholeReplicas;
import java.nio.ByteBuffer;

/**
 * Limits the replicas of a load that needs less reserve than the {@link Candidate}s give it. On a smooth load they use a few hundredths of
 * the {@link Allowance}, and the user pays for the rest.
 *
 * <pre>
 * slots    highest of two minutes of  O + 3 u √O + backlog
 *          O: {@link OfferedLoad}; u: spent part of 80 % of the allowance, at most 1; backlog: slots that drain the queue within a cold start
 * </pre>
 *
 * Late requests raise this reserve and their absence lowers it, so it settles at what the load and the start of a node require.
 *
 * <p>The limit is suspended when the last day or the last hour has spent its 80 %, as after bursts have begun. Real lateness cannot tell
 * when the bursts have ended, since the candidates then prevent it. So the largest reserve is simulated like a candidate, and the limit
 * returns only when that clearly keeps the promise again.
 */
final class SmallReserve {

    /** Of {@link #saveSuspension}. */
    static final int SUSPENSION_BYTES = Candidate.SAVED_BYTES + 1;

    /** The rest of the allowance is left for surprises. */
    private static final double SPENDABLE = 0.8;

    /** Of what is spendable. The simulated lateness of an hour scatters, and one lucky hour must not bring the limit back. */
    private static final double RETURN_SHARE = 0.5;

    /** The largest reserve, in standard deviations of independent requests. */
    private static final double MOST_DEVIATIONS = 3;

    /** Nothing is spent before the load was seen for so long, and then gradually. */
    private static final double PROOF_SECONDS = 7_200;

    private static final double HELD_SECONDS = 120;

    private final Allowance allowance;
    private final Sizing sizing;
    private final OfferedLoad offered = new OfferedLoad();
    private final Peak load = new Peak(HELD_SECONDS);
    private final Peak slots = new Peak(HELD_SECONDS);
    private final Candidate largest;
    private boolean isSuspended = true;
    private int adoptedReplicas;
    private double adoptedUntil;

    SmallReserve(Allowance allowance, Demand demand, Sizing sizing, int replicas) {
        this.allowance = allowance;
        this.sizing = sizing;
        this.largest = new Candidate(load, level -> MOST_DEVIATIONS * Math.sqrt(level), demand, sizing, replicas);
    }

    /** To be simulated with the candidates, but never followed. */
    Candidate largest() {
        return largest;
    }

    /**
     * Suspends the limit, or lets it return.
     *
     * @param late requests that really were late, in the time that the candidates remember
     * @param allowedLate those that may be, in the same time
     */
    void judge(double now, double late, double allowedLate) {
        double spendable = SPENDABLE * allowedLate;
        boolean fails = spentOfDay(now) >= 1 || late > spendable + Allowance.BY_CHANCE;
        boolean wouldFail = largest.late() > RETURN_SHARE * spendable;
        isSuspended = fails || (isSuspended && wouldFail);
    }

    private double spentOfDay(double now) {
        return Math.max(allowance.spentOfDay() / SPENDABLE, PROOF_SECONDS / now);
    }

    void observe(Interval interval, double now, double usualServiceSeconds, double coldStart) {
        double level = offered.observe(interval, usualServiceSeconds, coldStart);
        double spent = Math.min(1, Math.max(spentOfDay(now), allowance.spentRecently() / SPENDABLE));
        load.observe(level, interval.seconds());
        slots.observe(
                level + spent * MOST_DEVIATIONS * Math.sqrt(level) + sizing.slotsToDrain(interval.waitingNow()),
                interval.seconds());
    }

    /** The most replicas; {@link Integer#MAX_VALUE} while the limit is suspended. */
    int limit(double now) {
        int fewest = now < adoptedUntil ? adoptedReplicas : 1;
        return isSuspended ? Integer.MAX_VALUE : Math.max(fewest, WholeReplicas.up(slots() / sizing.slots()));
    }

    /** Concurrent requests to have slots for. */
    double slots() {
        return slots.highest();
    }

    /** The part of {@link #slots} that is no reserve. */
    double load() {
        return load.highest();
    }

    /** The offered load is measured anew, so these replicas stay for as long as a {@link SteadyTarget} keeps them. */
    void continueFrom(int replicas, double now) {
        adoptedReplicas = replicas;
        adoptedUntil = now + SteadyTarget.REVERSAL_SECONDS;
        largest.continueFrom(replicas, now);
    }

    void saveSuspension(ByteBuffer out) {
        largest.save(out);
        out.put((byte) (isSuspended ? 1 : 0));
    }

    void restoreSuspension(ByteBuffer in) {
        largest.restore(in);
        isSuspended = in.get() != 0;
    }
}
