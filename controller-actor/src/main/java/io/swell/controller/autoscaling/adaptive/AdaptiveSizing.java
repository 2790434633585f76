package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.shared.config.AutoscalingConfig;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * The rule of the policy {@code adaptive}: how many replicas let only a stated share of the requests wait longer than a stated time.
 *
 * <pre>
 * load       rate × cost                            {@link ArrivalRate}, {@link CallCost}; at least the replicas that stay busy
 * trend      the load's rise during one start       {@link ColdStart}; at most a quarter of the load
 *                                                   in a second wave: twice the rise, up to the height of the first
 * queue      waiting requests × cost / start        at most half the load, or half a replica, or the replicas that already run
 *                                                   late for 5 s: at least those that run, and one more while it grows ({@link LateQueue})
 * reserve    caution × (3 σ + drift)
 *            drift = 10 % × load × √(start / 1 min), less the trend
 *            σ = √(load × cost / (2 window))        the scatter of random arrivals; window = a call's time + 2 slo.wait
 *            caution                                1 at first; falls to 0 while few requests are late ({@link Allowance}); 1 behind a lock
 *            plus up to 4 replicas that cost next to nothing, while the goal is at risk
 * margin     10 % × load, if a start costs a node   keeps replicas, but starts none: it is taken off the reserve, except in a steep rise
 * need       load + trend + queue + reserve, rounded up
 * target     the highest need of keep-after-peak ({@link Hold}), and at least a sudden load that came twice ({@link Waves}), plus 3 σ
 *            a replica that runs counts as needed until the need plus the margin fits into fewer
 * </pre>
 *
 * The load is taken from arrivals, since ongoing requests grow without bound in a queue or a stall. The need is worked out a second
 * time with what the callers hold back ({@link ExpectedCalls}). A {@link Batch} counts neither as a rate nor as a queue. Times are in seconds.
 */
public final class AdaptiveSizing {

    /** Random arrivals stay within so many standard deviations for 99.9 % of the time. */
    private static final double RESERVE_DEVIATIONS = 3;

    /** How far a load may wander in a minute. Like a random walk, it goes twice as far in four. */
    private static final double DRIFT = 0.1;

    /** Of the load. A step looks like a steep trend, but does not go on. */
    private static final double MOST_TREND = 0.25;

    /** Of the load. The queue of one minute without any answer is then gone in two. */
    private static final double MOST_CATCH_UP = 0.5;

    /** What is over within this time orders no replicas: a pause, a late report, the first requests to a cold JVM. */
    static final double MOMENT_SECONDS = 10;

    /** With a pool's {@code keep-empty} and a drain, nodes are gone about five minutes after their load. */
    private static final double HOLD_SECONDS = (double) AutoscalingConfig.DEFAULT_KEEP_AFTER_PEAK.toSeconds();

    /** Of {@link #save}. */
    private static final int FORMAT = 6;

    private final ArrivalRate rate = new ArrivalRate();
    private final Batch batch = new Batch();
    private final CallCost cost = new CallCost();
    private final ColdStart start = new ColdStart();
    private final Allowance allowance = new Allowance();
    private final LateQueue queue = new LateQueue();
    private final LateByNeed lateByNeed = new LateByNeed();
    private final Waves waves = new Waves(load -> WholeReplicas.up(load + scatter(load)));
    private final ExpectedCalls expectedCalls = new ExpectedCalls();
    private final Hold held = new Hold(HOLD_SECONDS);
    private final Hold heldCalls = new Hold(HOLD_SECONDS);
    private final Hold mostOpen = new Hold(ArrivalRate.MEAN_SECONDS);

    private double waitSeconds;
    private double allowedShare;
    private int slots;
    private int maxReplicas;
    private double now;
    private double adoptedUntil;
    private Need need = Need.NONE;
    private int worthKeeping;
    private boolean isLatenessIncurable;
    private boolean leavesOutBatches;

    private double restoredHeadroom = 1;

    /** Starts with the present replicas, and without knowledge of the load. */
    public AdaptiveSizing(double waitSeconds, double allowedShare, int slots, int maxReplicas, int replicas) {
        configure(waitSeconds, allowedShare, slots, maxReplicas);
        continueFrom(replicas);
    }

    /**
     * Changes the settings, and keeps what was learned.
     *
     * @param share of the requests may wait longer than {@code seconds}
     * @param slotsOfReplica in the unit of the intervals
     */
    public void configure(double seconds, double share, int slotsOfReplica, int most) {
        waitSeconds = seconds;
        allowedShare = share;
        slots = slotsOfReplica;
        maxReplicas = most;
    }

    public void keepAfterPeak(double seconds) {
        boolean holdsAdopted = held.highest() > 0 && held.until() == adoptedUntil;
        held.setSeconds(seconds);
        heldCalls.setSeconds(seconds);
        if (holdsAdopted) {
            adoptedUntil = held.until();
        }
    }

    /** Holds replicas that something else has chosen, such as another controller. */
    public void continueFrom(int replicas) {
        held.add(Math.max(1, replicas), now);
        adoptedUntil = held.until();
    }

    /** The same with the open requests that the interval suggests. */
    public int observe(Interval interval, Facts facts) {
        return observe(interval, (int) Math.round(interval.queued() + interval.calls()), facts);
    }

    /**
     * Returns the number of replicas there should be.
     *
     * @param open requests that wait or run at the end of the interval
     */
    public int observe(Interval interval, int open, Facts facts) {
        now += interval.seconds();
        start.observe(facts);
        ChainLoad chain = facts.account().chain();
        double ofBatch = followBatch(interval, open, facts);
        boolean isSingleBatch = hasSingleBatch();
        if (!isSingleBatch || cost.isCold()) { // the requests of a batch may be unlike the others
            cost.observe(interval, window(), facts.account().lacksProcess());
            cost.fitActor(facts.account().actorSeconds(), interval);
        }
        double waiting = interval.isStalled() || (isSingleBatch && batch.isOn()) ? 0 : interval.queued();
        queue.observe(
                interval,
                waiting,
                interval.hidesWaits() ? 0 : rate.mean() * waitSeconds / 2,
                cost.areOverdue(interval));
        boolean isOfOthers = queue.isOfStall() || chain.explainsWaits();
        isLatenessIncurable = isOfOthers || isSingleBatch;
        allowance.observe(interval, isLatenessIncurable);
        double caution = interval.hidesWaits() ? 1 : allowance.caution(allowedShare, now);
        rate.observe(interval, ofBatch, window(), start.seconds(), caution == 0 || needsEvidence(interval));
        waiting += interval.isStalled() ? 0 : chain.held().ownToDrain();
        need = need(interval, rate.mean(), waiting, caution, facts.hasCheapReplicas());
        expectedCalls.observe(chain.held(), interval.seconds(), window());
        double coming = interval.isStalled() ? 0 : chain.held().expectedToDrain();
        Need withExpected = coming == 0
                ? need
                : need(interval, expectedRate(), waiting + coming, caution, facts.hasCheapReplicas());
        worthKeeping = WholeReplicas.up(need.sum() + margin(interval.slots()));
        boolean isTrickle = cost.hasFewCalls() && interval.queued() <= interval.slots() * interval.busy();
        int most = !cost.isCold() ? maxReplicas : Math.max(1, isTrickle ? 0 : 2 * interval.replicas());
        if (facts.account().isBoundByKeys()) { // a hot key fills its actor, and has no use for a reserve
            mostOpen.add(open, now);
            most = Math.clamp(mostOpen.highest(), 1, most);
        }
        held.add(Math.min(most, Math.max(need.replicas(), Math.min(held.highest(), worthKeeping))), now);
        expectedCalls.size(need, withExpected, interval.slots(), most, now);
        if (!cost.isCold() && !interval.isStalled()) {
            waves.observe(now, need, start.seconds(), waitSeconds);
        }
        double calls = cost.isCold() && isTrickle ? 0 : Math.max(rate.mean(), rate.present()) * cost.callSeconds();
        heldCalls.add(WholeReplicas.up(calls + Math.sqrt(calls)), now);
        double peak = load() + (isSingleBatch ? batch.size() / window() * cost.replicaSeconds() : 0);
        lateByNeed.observe(
                isOfOthers ? LateByNeed.INCURABLE : WholeReplicas.up(peak + scatter(peak)), interval.late(), now);
        return Math.max(target(), forExpectedCalls());
    }

    /** Returns the arrivals that are no rate. A server has no batches, since its queue is partly at its callers. */
    private double followBatch(Interval interval, int open, Facts facts) {
        LoadAccount account = facts.account();
        leavesOutBatches = facts.nodeStartSeconds() > 0 || account.calls().haveWindows();
        // A node is started, and then kept empty for up to two starts.
        double pause = Math.min(ArrivalRate.MEAN_SECONDS, 3 * Math.max(MOMENT_SECONDS, start.withNodeSeconds()));
        double arrivals = account.config().kind() == SlotConfig.Kind.SERVER
                ? 0
                : batch.observe(interval, open, rate.mean(), pause);
        return leavesOutBatches ? arrivals : 0;
    }

    /** False for replicas with slots that no pool adds nodes for. Those that it holds for the next batch then cost little. */
    public boolean leavesOutBatches() {
        return leavesOutBatches;
    }

    Batch batch() {
        return batch;
    }

    /** Whether a batch is under way, or hosts still report its use. */
    public boolean hasBatch() {
        return batch.isRecent();
    }

    /** Whether that batch is left out of all that the forecast learns and holds. */
    public boolean hasSingleBatch() {
        return leavesOutBatches && batch.isSingle();
    }

    /** The replicas that the lasting load keeps busy, at the rate of the last seconds if that is higher. */
    public double load() {
        return Math.max(need.load(), rate.present() * cost.replicaSeconds());
    }

    boolean isCold() {
        return cost.isCold();
    }

    public double nodeStartSeconds() {
        return start.withNodeSeconds();
    }

    private double expectedRate() {
        return rate.meanWith(expectedCalls.rate(), window());
    }

    private int forExpectedCalls() {
        return Math.min(maxReplicas, expectedCalls.replicas());
    }

    private Need need(Interval interval, double perSecond, double waiting, double caution, boolean hasCheapReplicas) {
        double each = cost.replicaSeconds();
        double ofRate = perSecond * each;
        double load = Math.max(ofRate, hasSingleBatch() ? 0 : cost.lastingBusy());
        double trend = queue.isOfPause() ? 0 : trend(load, rate.rise() * each);
        double drift = Math.max(0, DRIFT * load * Math.sqrt(start.seconds() / 60) - trend);
        double onlyKept = needsEvidence(interval) ? DRIFT * load : 0;
        double reserve = Math.max(0, caution * (scatter(load) + drift) - onlyKept)
                + (hasCheapReplicas ? allowance.spareReplicas(allowedShare, now) : 0);
        double toDrain =
                Math.min(waiting / interval.slots(), waiting * each / Math.max(MOMENT_SECONDS, start.knownSeconds()));
        // Replicas beyond its own target only bridge a time, and must not be held.
        double spare = Math.min(interval.replicas(), target()) - load - trend - reserve;
        if (queue.provesFull()) {
            toDrain = Math.max(toDrain, spare + (queue.grows() ? 0.1 : 0));
        }
        double most = Math.max(MOST_CATCH_UP * Math.max(1, load), spare);
        return new Need(2 * ofRate < load ? 0 : perSecond, load, trend, Math.min(toDrain, most), reserve);
    }

    /** Whether chance must not add a replica, since that costs a node. A rise beyond the drift is evidence enough. */
    private boolean needsEvidence(Interval interval) {
        return start.costsNode() && !interval.hidesWaits() && need.rise() <= DRIFT * need.load();
    }

    /** A node that goes at the load that started it is soon started again. With few slots, a tenth of the load leaves none of them free. */
    private double margin(double slotsOfReplica) {
        double leastFree = Math.min(scatter(need.load()), 0.5 / Math.max(1, slotsOfReplica));
        return start.costsNode() ? Math.max(DRIFT * need.load(), leastFree - need.reserve()) : 0;
    }

    private double trend(double load, double rise) {
        double expected = waves.expected(now).repeated();
        if (load < expected) {
            return Math.min(rise, expected - load);
        }
        double returning = waves.hasBegun(load) ? Math.min(2 * rise, waves.highest() - load) : 0;
        return Math.max(returning, Math.min(rise, MOST_TREND * load));
    }

    /** Slots and the allowed wait even out what is shorter than this. Reports come once a second. */
    private double window() {
        return Math.max(1, cost.callSeconds() + 2 * waitSeconds);
    }

    private double scatter(double load) {
        double ofCall =
                Math.min(cost.replicaSeconds(), cost.callSeconds()); // more is background work, which does not scatter
        return RESERVE_DEVIATIONS * Math.sqrt(load * ofCall / (2 * window()));
    }

    private int target() {
        return Math.min(
                maxReplicas, Math.max(held.highest(), waves.expected(now).replicas()));
    }

    /** Whether the present late requests are those of a stall or a batch, or have waited for another deployment. */
    public boolean isLatenessIncurable() {
        return isLatenessIncurable;
    }

    /** Requests per second of the bursts that it expects again, or 0. */
    public double burstRate() {
        return waves.expected(now).rate();
    }

    /** The most requests that would have run at a time in the last minutes, had none waited, or that are expected now. */
    public int concurrency() {
        double calls = expectedCalls.rate() > 0 && !cost.isCold() ? expectedRate() * cost.callSeconds() : 0;
        return Math.max(heldCalls.highest(), WholeReplicas.up(calls + Math.sqrt(calls)));
    }

    /** How the goal is missed, in words; empty while it is met. */
    public String breach() {
        return allowance.isBroken(allowedShare, now) ? "misses its goal: " + allowance.words(allowedShare, now) : "";
    }

    /** The replicas that would have spent half of the allowed late requests, had they always run; empty if there is no such number. */
    public OptionalInt replicasForGoal() {
        return lateByNeed.replicasFor(allowance.allowedRequests(allowedShare) / 2);
    }

    /** The replicas that the load needs, also beyond {@code max-replicas}. */
    public int needed() {
        return need.replicas();
    }

    /** For example "42 requests/s need 1.6 busy + 0.4 reserve". */
    public String sum(String unit) {
        return need.words(unit);
    }

    /** For example "a load of 120 messages/s, of 20 ms each,". */
    public String work(String unit) {
        return need.rate() < 0.05
                ? "the work under way"
                : "a load of " + need.perSecond(unit) + ", of " + ActorReason.time(cost.callSeconds()) + " each,";
    }

    /** For example "the load needs 2 nodes", and why the target differs from that. */
    public String result(String load, String noun) {
        String needs = load + " needs " + needed() + " " + noun + (needed() == 1 ? "" : "s");
        int kept = target();
        if (forExpectedCalls() > kept) {
            return needs + ", and " + forExpectedCalls() + " for the calls that it expects";
        }
        if (kept == needed()) {
            return needs;
        }
        if (kept < needed()) {
            return needs
                    + (kept < maxReplicas ? ", but the code may still be cold" : ", but max-replicas allows " + kept);
        }
        if (kept <= worthKeeping) {
            return needs + ", but " + kept + " stay, since it is close to needing them again";
        }
        Waves.Wave wave = waves.expected(now);
        boolean isForWaves = wave.replicas() >= kept;
        long left = (long) Math.ceil((isForWaves ? wave.until() : held.until()) - now);
        String forHold = held.until() == adoptedUntil ? "since measuring has only begun" : "after a peak";
        return needs + ", but " + kept + " stay for another "
                + (left < 120 ? left + " s" : Math.round(left / 60.0) + " min") + ", "
                + (isForWaves
                        ? String.format(
                                Locale.ROOT, "since bursts that need %.1f %ss have recurred", wave.repeated(), noun)
                        : forHold);
    }

    /** How long a start takes, in words. */
    public String startTime() {
        return start.words();
    }

    /** The share of late requests and the allowed one, in words. */
    public String lateShare() {
        return allowance.words(allowedShare, now);
    }

    /** State from which another instance continues, at most 300 bytes. The rate is measured anew within seconds. */
    public byte[] save(double cpuHeadroom) {
        ByteBuffer out = ByteBuffer.allocate(300).position(Integer.BYTES);
        out.putFloat((float) now).putFloat(start.saved()).putFloat((float) cpuHeadroom);
        out.putFloat(start.savedWarmUp()).putFloat(allowance.savedIncurable());
        allowance.save(out);
        cost.save(out);
        waves.save(out, now);
        byte[] saved = Arrays.copyOf(out.array(), out.position());
        return ByteBuffer.wrap(saved).putInt(checksum(FORMAT, saved)).array();
    }

    /** The factor for CPU waits, which is part of the saved cost. */
    public double restoredHeadroom() {
        return restoredHeadroom;
    }

    private static int checksum(int seed, byte[] saved) {
        return 31 * seed + Arrays.hashCode(Arrays.copyOfRange(saved, Integer.BYTES, saved.length));
    }

    /** The checksums of neighbouring formats are too alike to tell damage from the other format, so the length must fit too. */
    private static boolean hasFormat(int format, byte[] saved) {
        int ofWaves = saved.length - (format == FORMAT ? 52 : 44);
        return ofWaves > 0
                && ofWaves % Waves.SAVED_BYTES == 0
                && ByteBuffer.wrap(saved).getInt() == checksum(format, saved);
    }

    /** Lets a new instance continue from a saved state, as if no time had passed. Returns false, and changes nothing, if it is damaged. */
    public boolean restore(byte[] saved) {
        if (!hasFormat(FORMAT, saved) && !hasFormat(5, saved)) {
            return migrate(saved);
        }
        ByteBuffer in = ByteBuffer.wrap(saved).position(Integer.BYTES);
        now = in.getFloat();
        start.restore(in.getFloat());
        restoredHeadroom = in.getFloat();
        if (hasFormat(FORMAT, saved)) {
            start.restoreWarmUp(in.getFloat());
            allowance.restoreIncurable(in.getFloat());
        }
        allowance.restore(in);
        cost.restore(in);
        waves.restore(in, now);
        return true;
    }

    /**
     * Reads formats 2 to 4, which differ in length, and whose checksum covers the settings. They have the age at byte 4, the start time at
     * 21, and the day's requests at 161; format 2 has only the hour's, at 13. Their peaks include queues, so they are left out.
     */
    private boolean migrate(byte[] saved) {
        ByteBuffer in = ByteBuffer.wrap(saved);
        int format = 2 + Arrays.asList(161, 177, 190).indexOf(saved.length);
        if (format < 2
                || in.getInt()
                        != checksum(Objects.hash(format, waitSeconds, allowedShare, slots, maxReplicas), saved)) {
            return false;
        }
        now = in.getFloat(4);
        start.restore(in.getFloat(21));
        allowance.restore(in.position(format == 2 ? 13 : 161));
        return true;
    }
}
