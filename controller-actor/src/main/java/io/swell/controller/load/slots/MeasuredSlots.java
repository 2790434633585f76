package io.swell.controller.load.slots;

import io.swell.controller.load.slots.SlotTrial.Verdict;
import io.swell.controller.load.throughput.Window;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the slots of a deployment's replicas for {@code max-ongoing-requests = auto}. They begin at 5, and follow five principles:
 *
 * <ol>
 *   <li><b>Only answers add slots.</b> A replica gets twice the concurrency that its load has needed: throughput × usual time. Slots that
 *       are full all the same get a {@link SlotTrial}. While calls are overdue, a replica takes 5.
 *   <li><b>Failures count.</b> If more calls fail than usual, or none ends, the concurrency that last worked becomes a ceiling. Calls that
 *       fail there too do not fail because of the slots.
 *   <li><b>Calls wait in Swell's queue</b>, where the policy sees them. If hosts, a trial or the removal of replicas ({@link RemovalTrial})
 *       show that they wait for each other, the concurrency that gives the full throughput becomes a ceiling.
 *   <li><b>Nothing is cut while nothing is short.</b> Slow calls beside free slots or a short queue take no slot away.
 *   <li><b>A limit ends with its cause.</b> Those of the CPU and the heap follow their measurements, and a {@link Ceiling} fades.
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

    private final int bound;
    private final UsualTime usual;
    private final FailureAlarm alarm = new FailureAlarm();
    private final RemovalTrial removals = new RemovalTrial();
    private final Ceiling byFailures = new Ceiling(0);

    /** Finding it again delays calls, so it fades slowly. */
    private final Ceiling byContention = new Ceiling(600);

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
    private @Nullable SlotTrial trial;

    /** Since the slots were last judged. */
    private Window window = Window.EMPTY;

    /** Until the calls of the time before a change have ended. */
    private double settlingSeconds;

    MeasuredSlots(int bound, UsualTime usual) {
        this.usual = usual;
        this.bound = bound;
    }

    int present() {
        return trial == null ? proven() : Math.min(trial.slots(), room());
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
        return Math.min(room(), byFailures.isConfirmed() ? ceiling() : byContention.slots());
    }

    private int room() {
        return Math.min(bound, Math.min(byCpu, byHeap));
    }

    private int ceiling() {
        return Math.min(byFailures.slots(), byContention.slots());
    }

    SlotLimit limit() {
        if (ceiling() < room()) {
            return ceiling() == byContention.slots() ? SlotLimit.CONTENTION : SlotLimit.FAILURES;
        }
        return room() == bound ? SlotLimit.BOUND : room() == byCpu ? SlotLimit.CPU : SlotLimit.HEAP;
    }

    boolean isContended() {
        return byContention.slots() < room();
    }

    /** The slots at the {@link #limit}. */
    int most() {
        return Math.min(room(), ceiling());
    }

    /** Whether a connection pool has set the present ceiling. Hosts then see no more waits for it. */
    boolean areFittedToPool() {
        return byPool == byContention.slots();
    }

    boolean isOnTrial() {
        return trial != null;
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
        boolean isNew = present() > byContention.slots()
                ? running > byContention.slots()
                : Math.max(FIRST, enough) < byContention.slots() / 1.1;
        if (isNew && !areCallsOverdue()) {
            byContention.set(enough);
            byPool = byContention.slots();
            trial = null;
            settle(usual.unhinderedSeconds());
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
    void watch(Window latest, int replicas, double drainSeconds, boolean mayTry) {
        double concurrency = latest.atOnce() / replicas;
        // Handles count calls that time out after a long queue as failures too. Fewer slots would make more of those.
        boolean hasLongQueue = latest.hasLongQueue();
        boolean mayHang = latest.failures() > 0 ? !hasLongQueue || trial != null : concurrency >= FIRST / MARGIN;
        if (followSilence(latest, mayHang)) {
            return;
        }
        removals.observe(latest, replicas)
                .ifPresent(enough -> byContention.set(Math.min(enough, byContention.slots())));
        if (latest.answers() > 0) {
            boolean isCalm = !latest.isSaturated();
            byFailures.age(latest.seconds(), isCalm, bound);
            // Only calls that come near it at their usual speed speak against it.
            boolean isNear = concurrency > byContention.slots() / 2.0;
            byContention.age(latest.seconds(), isCalm && isNear && !isSlower(latest, MARGIN), bound);
        }
        boolean isSettled = settlingSeconds <= 0 && concurrency <= MARGIN * present();
        settlingSeconds -= latest.seconds();
        boolean failsInQueue = hasLongQueue || (latest.isSaturated() && !isSlower(latest, MARGIN));
        if ((isSettled || present() > lastWorked()) && !failsInQueue && alarm.rings(latest)) {
            onFailures(latest);
        } else if (isSettled) {
            window = trial == null && latest.isSaturated() && !window.isSaturated() ? latest : window.plus(latest);
            // Full slots cannot wait for many long calls to end.
            boolean isUrgent = window.seconds() >= 5 && (window.isSaturated() || trial != null);
            if (window.hasTurnedOver(isUrgent ? FIRST : UsualTime.ENOUGH_ANSWERS)) {
                judge(replicas, drainSeconds, mayTry);
                window = Window.EMPTY;
            }
        }
    }

    private boolean isSlower(Window calls, double timesTheUsual) {
        return !(calls.work() < timesTheUsual * usual.unhinderedSeconds());
    }

    /** Returns whether calls are overdue, or have been until this window. */
    private boolean followSilence(Window latest, boolean mayHang) {
        boolean wereOverdue = areCallsOverdue();
        silentSeconds = latest.answers() == 0 && (wereOverdue || mayHang) ? silentSeconds + latest.seconds() : 0;
        if (wereOverdue) {
            settle(usual.unhinderedSeconds());
        } else if (areCallsOverdue()) {
            retreat();
        }
        return wereOverdue || areCallsOverdue();
    }

    private void onFailures(Window latest) {
        if (present() > lastWorked()) {
            retreat();
            byFailures.postponeTest(); // one slot beyond a quota can fail a whole queue in an instant
        } else if (latest.answers() > latest.failures()) {
            alarm.accept();
            byFailures.remove();
        }
    }

    private int lastWorked() {
        return trial != null && trial.isRaise() ? Math.min(earned, most()) : (int) Math.max(FIRST, Math.ceil(worked));
    }

    private void retreat() {
        byFailures.set(Math.min(lastWorked(), ceiling()));
        trial = null;
        settle(usual.unhinderedSeconds());
    }

    /** The slots stay as they are, and calls that run now do not count for the next verdict. */
    void interrupt() {
        silentSeconds = 0;
        settle(usual.unhinderedSeconds());
    }

    private void settle(double callSeconds) {
        window = Window.EMPTY;
        settlingSeconds = Double.isFinite(callSeconds) ? Math.max(0.5, callSeconds) : 0.5;
    }

    private void judge(int replicas, double drainSeconds, boolean mayTry) {
        double concurrency = window.atOnce() / replicas;
        double slowdown = usual.slowdownOf(window);
        double served = concurrency / Math.max(1, slowdown);
        // A full pool keeps up its throughput, unlike a dependency that has become slower.
        boolean hasThroughputFallen = window.rate() < recentRate / MARGIN
                || (byContention.exists() && served * replicas < byContention.slots() / HEADROOM);
        recentRate -= Math.expm1(-window.seconds() / UsualTime.RECENT_SECONDS) * (window.rate() - recentRate);
        worked = Math.max(served, worked * Math.pow(0.5, window.seconds() / WORKED_HALF_LIFE_SECONDS));
        boolean mayCut = trial == null || !trial.isRaise();
        if (trial != null && !conclude(trial, replicas, mayTry)) {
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
            Slowdown ifSlow = mayCut && !hasThroughputFallen ? Slowdown.FULL_IN_JVM : Slowdown.SLOWER_DEPENDENCY;
            chooseTrial(replicas, slowdown, isSlow ? ifSlow : Slowdown.NONE, drainSeconds);
        }
    }

    /**
     * The slots are full, and the queue does not go away by itself. A trial has up to four times the slots, or twice as
     * many if calls are slow or a ceiling is known. Where contention is suspected, it has down to half of them.
     */
    private void chooseTrial(int replicas, double slowdown, Slowdown suspected, double drainSeconds) {
        double concurrency = window.atOnce() / replicas;
        boolean hasCeiling = ceiling() != Ceiling.NONE;
        boolean isSlow = suspected != Slowdown.NONE;
        boolean isFailing = isSlow && window.failures() > window.answers() / 10;
        boolean isTestDue = drainSeconds > 30 && !isFailing && byFailures.mayBeTested() && byContention.mayBeTested();
        int fewer = (int) Math.max(FIRST, Math.ceil(concurrency * Math.max(1.1 / slowdown, 0.5)));
        int more = (int)
                Math.min(isTestDue ? room() : most(), present() * (isSlow || hasCeiling ? HEADROOM : 2 * HEADROOM));
        if (!suspected.slotsHelp() && window.hasQueue() && fewer < concurrency / 1.15) {
            begin(fewer, replicas);
        } else if (more > present()) {
            begin(more, replicas);
        }
    }

    private void begin(int slots, int replicas) {
        trial = new SlotTrial(window, replicas, slots);
        settle(window.work());
    }

    /** Returns whether the window also describes the slots that follow. */
    private boolean conclude(SlotTrial ended, int replicas, boolean mayTry) {
        Verdict verdict = mayTry ? ended.verdict(window, replicas) : Verdict.UNCLEAR;
        trial = null;
        if (verdict == Verdict.CONTENDED) {
            byContention.set((int) Math.round(ended.enough(window, replicas, usual.unhinderedSeconds())));
            earned = Math.max(earned, Math.min(ended.slots(), byContention.slots()));
        } else if (verdict == Verdict.INDEPENDENT) {
            usual.restartAt(ended.quickerSeconds(window));
            if (ended.slots() > ceiling()) {
                byFailures.remove();
                byContention.remove();
            }
        }
        if (ended.isRaise() && ended.slots() <= ceiling() && !isSlower(window, SLOW)) {
            earned = Math.max(earned, ended.slots());
        }
        if (present() != ended.slots()) {
            settle(window.work());
        }
        return verdict != Verdict.CONTENDED && (present() == ended.slots() || !window.isSaturated());
    }

    /** Continues from the slots that the replicas have already. */
    void adopt(int found) {
        earned = Math.max(earned, Math.min(bound, found));
        worked = Math.max(worked, earned / HEADROOM);
    }

    /** The last byte names the cause of the ceiling. Stored bytes may have 1 for the heap, whose limit is measured anew. */
    void save(ByteBuffer out) {
        out.putInt(Math.min(earned, most())).putInt(ceiling()).putFloat((float) usual.unhinderedSeconds());
        out.put((byte) (limit() == SlotLimit.FAILURES ? 2 : 0));
    }

    void restore(ByteBuffer in) {
        adopt(in.getInt());
        int ceiling = in.getInt();
        usual.restartAt(in.getFloat());
        byte cause = in.get();
        if (ceiling != Ceiling.NONE && cause != 1) {
            (cause == 0 ? byContention : byFailures).set(ceiling);
        }
    }
}
