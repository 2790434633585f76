package io.swell.controller.load.slots;

import io.swell.controller.load.slots.SlotChange.Verdict;
import io.swell.controller.load.throughput.FailureAlarm;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Trial;
import java.nio.ByteBuffer;

/**
 * Chooses the slots of a deployment's replicas for {@code max-ongoing-requests = auto}. They begin at 5, and follow five principles:
 *
 * <ol>
 *   <li><b>Only answers add slots.</b> A replica gets twice the concurrency that its load has needed: throughput × usual time. Slots that
 *       are full all the same get a {@link Trial}. While calls are overdue, a replica takes 5.
 *   <li><b>Failures count.</b> If more calls fail than usual, or none ends, the concurrency that last worked becomes a ceiling. Calls that
 *       fail there too do not fail because of the slots.
 *   <li><b>Calls wait in Swell's queue</b>, where the policy sees them. If hosts, a trial or {@link ReplicaRemovals}
 *       show that they wait for each other, the concurrency that gives the full throughput becomes a ceiling.
 *   <li><b>Nothing is cut while nothing is short.</b> Slow calls beside free slots or a short queue take no slot away.
 *   <li><b>A limit ends with its cause.</b> Those of the CPU and the heap follow their measurements, and a ceiling fades.
 * </ol>
 */
final class MeasuredSlots {

    /** The default of {@code max-ongoing-requests}. Only the CPU and the user's bound can leave fewer. */
    static final int FIRST = 5;

    static final int SAVED_BYTES = 2 * Integer.BYTES + Float.BYTES + 1;

    private static final double HEADROOM = 2;

    /** Slots, times and rates that differ by less than this factor count as the same. */
    static final double MARGIN = 1.25;

    private static final double SLOW = MARGIN * MARGIN;
    private static final double WORKED_HALF_LIFE_SECONDS = 600;
    private static final double FIRST_PAUSE_SECONDS = 15;

    /** Finding a ceiling of contention again delays calls, so it takes at least so long to rise by itself. */
    private static final double CONTENTION_FADE_SECONDS = 600;

    private final int bound;
    private final UsualTime usual;
    private final FailureAlarm alarm = new FailureAlarm(0.005);
    private final ReplicaRemovals removals = new ReplicaRemovals();

    /** Holds the ceiling, and tries other slots. */
    private final Trial trial = new Trial(FIRST_PAUSE_SECONDS, 3_600);

    /** The ceiling of contention. One of failures may lie below it, and gives way to it again: a lock outlasts an outage. */
    private int byContention = Trial.NONE;

    /** For which the ceiling has held nothing back, since it last changed. */
    private double calmSeconds;

    /** The replicas before the latest try. */
    private int replicasBefore;

    private int byCpu = Integer.MAX_VALUE;
    private boolean hasOnlyCeilings;
    private int byPool;
    private int byHeap = Integer.MAX_VALUE;

    /** What the answers justify, before any limit. */
    private int earned = FIRST;

    /** The highest recent concurrency of a replica that served well. */
    private double worked;

    private double recentRate;
    private double silentSeconds;

    MeasuredSlots(int bound, UsualTime usual) {
        this.usual = usual;
        this.bound = bound;
    }

    int present() {
        return trial.isTrying() ? Math.min(trial.limit(), room()) : proven();
    }

    /** The slots outside of trials. */
    int proven() {
        return Math.min(areCallsOverdue() ? FIRST : hasOnlyCeilings ? bound : earned, most());
    }

    /** For replicas that let their calls grow with the answers themselves. */
    void keepOnlyCeilings(boolean does) {
        hasOnlyCeilings = does;
    }

    /** The most slots that a replica can get, by what is known. A single bad minute is no lasting limit. */
    int reach() {
        return Math.min(room(), trial.pause() > FIRST_PAUSE_SECONDS ? trial.held() : byContention);
    }

    private int room() {
        return Math.min(bound, Math.min(byCpu, byHeap));
    }

    private boolean isCeilingOfFailures() {
        return trial.held() < byContention;
    }

    SlotLimit limit() {
        if (trial.held() < room()) {
            return isCeilingOfFailures() ? SlotLimit.FAILURES : SlotLimit.CONTENTION;
        }
        return room() == bound ? SlotLimit.BOUND : room() == byCpu ? SlotLimit.CPU : SlotLimit.HEAP;
    }

    boolean isContended() {
        return byContention < room();
    }

    /** The slots at the {@link #limit}. */
    int most() {
        return Math.min(room(), trial.held());
    }

    /** Whether a connection pool has set the present ceiling. Hosts then see no more waits for it. */
    boolean areFittedToPool() {
        return byPool == byContention;
    }

    boolean isOnTrial() {
        return trial.isTrying();
    }

    /** No answer for three times the usual time of a call, and at least 1.5 s, since quick calls may just pause. */
    private boolean areCallsOverdue() {
        return silentSeconds > Math.max(1.5, UsualTime.OVERDUE * usual.unhinderedSeconds());
    }

    /** Sets the slots that fill a replica's processors, and its heap. Small changes are ignored, since each goes to all callers. */
    void fit(int ofCpu, int ofHeap) {
        byCpu = ofCpu > MARGIN * byCpu || ofCpu < byCpu / MARGIN || ofCpu >= bound ? ofCpu : byCpu;
        byHeap = ofHeap > MARGIN * byHeap || ofHeap >= bound ? ofHeap : Math.min(byHeap, ofHeap);
    }

    /** Calls have long waited for a connection while so many ran. A higher concurrency that seemed to work included such waits. */
    void doubtConcurrencyAbove(int running) {
        worked = Math.min(worked, running);
    }

    /** Hosts have seen calls wait for a connection while so many ran. A pool that was still opening its connections must not count. */
    void fitPool(int running) {
        int enough = (int) Math.max(running, Math.round(worked / MARGIN));
        // Hosts see too few calls run just after a rise, so a test of the ceiling may only raise it.
        boolean isNew =
                present() > byContention ? running > byContention : Math.max(FIRST, enough) < byContention / 1.1;
        if (isNew && !areCallsOverdue()) {
            setCeiling(enough, SlotLimit.CONTENTION);
            byPool = trial.held();
        }
    }

    /**
     * Takes in about a second.
     *
     * @param latest is saturated if the slots were full and calls waited
     * @param replicas at least 1
     * @param drainSeconds until the queue is gone at its present pace; infinite if it does not shrink
     * @param mayTry false while times would mislead a trial
     */
    void watch(ThroughputWindow latest, int replicas, double drainSeconds, boolean mayTry) {
        double concurrency = latest.atOnce() / replicas;
        // Handles count calls that time out after a long queue as failures too. Fewer slots would make more of those.
        boolean hasLongQueue = latest.hasLongQueue();
        boolean mayHang = latest.failures() > 0 ? !hasLongQueue || trial.isTrying() : concurrency >= FIRST / MARGIN;
        if (followSilence(latest, mayHang)) {
            return;
        }
        removals.observe(latest, replicas)
                .ifPresent(enough -> setCeiling(Math.min(enough, byContention), SlotLimit.CONTENTION));
        fadeCeiling(latest, concurrency);
        if (!trial.isTrying() && latest.isSaturated() && !trial.measured().isSaturated()) {
            trial.measureAfter(0);
        }
        boolean isSettled = trial.add(latest, concurrency <= MARGIN * present());
        boolean failsInQueue = hasLongQueue || (latest.isSaturated() && !isSlower(latest, MARGIN));
        ThroughputWindow window = trial.measured();
        // Full slots cannot wait for many long calls to end.
        boolean isUrgent = window.seconds() >= 5 && (window.isSaturated() || trial.isTrying());
        if ((isSettled || present() > lastWorked())
                && !failsInQueue
                && alarm.rings(latest, (double) latest.ended(), 3)) {
            onFailures(latest);
        } else if (isSettled && window.hasTurnedOver(isUrgent ? FIRST : UsualTime.ENOUGH_ANSWERS)) {
            trial.measureAfter(0);
            judge(window, replicas, drainSeconds, mayTry);
        }
    }

    /** Raises it by a quarter after each calm pause. Against contention, only calls count that come near it at their usual speed. */
    private void fadeCeiling(ThroughputWindow latest, double concurrency) {
        boolean isOfFailures = isCeilingOfFailures();
        boolean isRefuted = isOfFailures || (concurrency > trial.held() / 2.0 && !isSlower(latest, MARGIN));
        calmSeconds += latest.answers() > 0 && !latest.isSaturated() && isRefuted ? latest.seconds() : 0;
        if (trial.phase() == Trial.Phase.HOLD
                && calmSeconds >= Math.max(trial.pause(), isOfFailures ? 0 : CONTENTION_FADE_SECONDS)) {
            calmSeconds = 0;
            int raised = (int) Math.round(MARGIN * trial.held());
            byContention = isOfFailures ? byContention : raised;
            trial.move(Math.min(raised, byContention));
            if (trial.held() >= bound) {
                liftCeilings();
            }
        }
    }

    private void liftCeilings() {
        byContention = Trial.NONE;
        trial.lift();
    }

    private void setCeiling(int slots, SlotLimit cause) {
        byContention = cause == SlotLimit.CONTENTION ? Math.max(FIRST, slots) : byContention;
        calmSeconds = 0;
        trial.hold(Math.max(FIRST, slots));
        trial.measureAfter(settlingSeconds(usual.unhinderedSeconds()));
    }

    private boolean isSlower(ThroughputWindow calls, double timesTheUsual) {
        return !(calls.work() < timesTheUsual * usual.unhinderedSeconds());
    }

    /** Returns whether calls are overdue, or have been until this window. */
    private boolean followSilence(ThroughputWindow latest, boolean mayHang) {
        boolean wereOverdue = areCallsOverdue();
        silentSeconds = latest.answers() == 0 && (wereOverdue || mayHang) ? silentSeconds + latest.seconds() : 0;
        if (wereOverdue) {
            trial.measureAfter(settlingSeconds(usual.unhinderedSeconds()));
        } else if (areCallsOverdue()) {
            retreat();
        }
        return wereOverdue || areCallsOverdue();
    }

    private void onFailures(ThroughputWindow latest) {
        if (present() > lastWorked()) {
            retreat();
        } else if (latest.answers() > latest.failures()) {
            alarm.accept((double) alarm.run().failures(), (double) alarm.run().ended());
            if (isCeilingOfFailures() && byContention == Trial.NONE) {
                trial.lift();
            } else if (isCeilingOfFailures()) {
                trial.move(byContention);
            }
        }
    }

    private int lastWorked() {
        return trial.phase() == Trial.Phase.MORE ? Math.min(earned, most()) : (int) Math.max(FIRST, Math.ceil(worked));
    }

    private void retreat() {
        setCeiling(Math.min(lastWorked(), trial.held()), SlotLimit.FAILURES);
    }

    /** The slots stay as they are, and calls that run now do not count for the next verdict. */
    void interrupt() {
        silentSeconds = 0;
        trial.measureAfter(settlingSeconds(usual.unhinderedSeconds()));
    }

    /** Until the calls of the time before a change have ended. */
    private static double settlingSeconds(double callSeconds) {
        return Double.isFinite(callSeconds) ? Math.max(0.5, callSeconds) : 0.5;
    }

    private void judge(ThroughputWindow window, int replicas, double drainSeconds, boolean mayTry) {
        double concurrency = window.atOnce() / replicas;
        double slowdown = usual.slowdownOf(window);
        double served = concurrency / Math.max(1, slowdown);
        // A full pool keeps up its throughput, unlike a dependency that has become slower.
        boolean hasThroughputFallen = window.rate() < recentRate / MARGIN
                || (byContention != Trial.NONE && served * replicas < byContention / HEADROOM);
        recentRate -= Math.expm1(-window.seconds() / UsualTime.RECENT_SECONDS) * (window.rate() - recentRate);
        worked = Math.max(served, worked * Math.pow(0.5, window.seconds() / WORKED_HALF_LIFE_SECONDS));
        boolean mayCut = trial.phase() != Trial.Phase.MORE;
        if (trial.isTrying() && !conclude(window, replicas, mayTry)) {
            return;
        }
        if (!window.isSaturated()) {
            // A backlog is served faster than calls arrive, but it is no load.
            double needed = served * Math.min(1, (double) window.arrivals() / (double) window.answers());
            int ample = (int) Math.min(most(), HEADROOM * needed);
            earned = ample > 1.1 * earned || ample == most() ? Math.max(earned, ample) : earned;
            return;
        }
        boolean isSlow = slowdown > MARGIN * Math.exp(1 / Math.sqrt((double) window.answers()));
        if (drainSeconds > 5 && (mayTry || !isSlow)) {
            chooseTry(window, replicas, isSlow, mayCut && !hasThroughputFallen, drainSeconds);
        }
    }

    /**
     * The slots are full, and the queue does not go away by itself. A trial has up to four times the slots, or twice as
     * many if calls are slow or a ceiling is known. Where contention is suspected, it has down to half of them.
     */
    private void chooseTry(
            ThroughputWindow window, int replicas, boolean isSlow, boolean mayBeContended, double drainSeconds) {
        double concurrency = window.atOnce() / replicas;
        boolean hasCeiling = trial.held() != Trial.NONE;
        boolean isFailing = isSlow && window.failures() > window.answers() / 10;
        // One slot beyond a quota can fail a whole queue in an instant.
        boolean isTestDue = drainSeconds > 30 && !isFailing && trial.hasPaused(isCeilingOfFailures() ? 4 : 1);
        int fewer = (int) Math.max(FIRST, Math.ceil(concurrency * Math.max(1.1 / usual.slowdownOf(window), 0.5)));
        int more = (int)
                Math.min(isTestDue ? room() : most(), present() * (isSlow || hasCeiling ? HEADROOM : 2 * HEADROOM));
        replicasBefore = replicas;
        if (mayBeContended && isSlow && window.hasQueue() && fewer < concurrency / 1.15) {
            trial.tryFewer(fewer, window, settlingSeconds(window.work()));
        } else if (more > present()) {
            trial.tryMore(more, window, settlingSeconds(window.work()));
        }
    }

    /** Ends a try, and returns whether its window also describes the slots that follow. */
    private boolean conclude(ThroughputWindow window, int replicas, boolean mayTry) {
        int tried = trial.limit();
        boolean isRaise = trial.phase() == Trial.Phase.MORE;
        SlotChange change = new SlotChange(isRaise, trial.before(), replicasBefore, window, replicas);
        Verdict verdict = mayTry ? change.verdict() : Verdict.UNCLEAR;
        trial.takeBack();
        if (verdict == Verdict.CONTENDED) {
            setCeiling((int) Math.round(change.enough(usual.unhinderedSeconds())), SlotLimit.CONTENTION);
            earned = Math.max(earned, Math.min(tried, trial.held()));
        } else if (verdict == Verdict.INDEPENDENT) {
            usual.restartAt(change.quickerSeconds());
            if (tried > trial.held()) {
                liftCeilings();
            }
        }
        if (isRaise && tried <= trial.held() && !isSlower(window, SLOW)) {
            earned = Math.max(earned, tried);
        }
        trial.measureAfter(present() == tried ? 0 : settlingSeconds(window.work()));
        return verdict != Verdict.CONTENDED && (present() == tried || !window.isSaturated());
    }

    /** Continues from the slots that the replicas have already. */
    void adopt(int found) {
        earned = Math.max(earned, Math.min(bound, found));
        worked = Math.max(worked, earned / HEADROOM);
    }

    /** The last byte names the cause of the ceiling. Stored bytes may have 1 for the heap, whose limit is measured anew. */
    void save(ByteBuffer out) {
        out.putInt(Math.min(earned, most())).putInt(trial.held()).putFloat((float) usual.unhinderedSeconds());
        out.put((byte) (limit() == SlotLimit.FAILURES ? 2 : 0));
    }

    void restore(ByteBuffer in) {
        adopt(in.getInt());
        int ceiling = in.getInt();
        usual.restartAt(in.getFloat());
        byte cause = in.get();
        if (ceiling != Trial.NONE && cause != 1) {
            setCeiling(ceiling, cause == 0 ? SlotLimit.CONTENTION : SlotLimit.FAILURES);
        }
    }
}
