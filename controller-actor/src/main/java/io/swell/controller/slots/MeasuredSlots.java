package io.swell.controller.slots;

import io.swell.controller.bottleneck.SlotTrial;
import io.swell.controller.bottleneck.Window;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the slots of a deployment's replicas for {@code max-ongoing-requests = auto}.
 *
 * <pre>
 * reach   the least of: max-auto-requests, the slots that fill the CPU, the ceiling
 * slots   begin at 5, and grow to four times the concurrency of a replica, within the reach
 * trial   of more slots when they are full; of fewer when calls have long taken twice their usual time
 * ceiling throughput × usual time and a margin, once a trial has shown that calls wait for each other;
 *         rises while calls keep their speed, and returns to the {@link Knee} when they slow down
 * </pre>
 */
final class MeasuredSlots {

    /** The default of {@code max-ongoing-requests}. Contention and a full heap never leave fewer. */
    static final int FIRST = 5;

    static final int SAVED_BYTES = 2 * Integer.BYTES + Float.BYTES + 1;

    private static final int NO_CEILING = Integer.MAX_VALUE;
    private static final double GROWTH = 4;
    private static final double MARGIN = 1.25;
    private static final int LEAST_ANSWERS = 10;

    /** Calls that take so many times their usual time are slow. */
    private static final double SLOW = 2;

    /** A trial of fewer slots delays calls, and most slowdowns end sooner by themselves. */
    private static final double PATIENCE_SECONDS = 30;

    /** Until a ceiling is tested. The pause grows fourfold each time that the ceiling is confirmed. */
    private static final double FIRST_PAUSE_SECONDS = 15;

    private static final double LONGEST_PAUSE_SECONDS = 3_600;

    /** A ceiling rises by the margin once calls have nearly filled it for so long at their usual speed, or after 16 times as long in any case. */
    private static final double CALM_SECONDS = 300;

    /** Share of the heap that calls may fill. */
    private static final double HEAP_AIM = 0.7;

    private final int bound;
    private final UsualTime usual = new UsualTime();
    private final Knee knee = new Knee();
    private int slots;
    private int byCpu = Integer.MAX_VALUE;
    private int ceiling = NO_CEILING;
    private boolean isHeapCeiling;
    private @Nullable SlotTrial trial;

    /** Since the slots were last judged. */
    private Window window = Window.EMPTY;

    private double slowSeconds;
    private double calmSeconds;
    private double pauseSeconds;
    private double pausedSeconds;

    MeasuredSlots(int bound) {
        this.bound = bound;
        this.slots = Math.min(FIRST, bound);
    }

    int present() {
        return trial == null ? slots : trial.slots();
    }

    /** The most slots that a replica can get, by what is known. */
    int reach() {
        return Math.min(ceiling, Math.min(bound, byCpu));
    }

    SlotLimit limit() {
        if (reach() == ceiling) {
            return isHeapCeiling ? SlotLimit.HEAP : SlotLimit.CONTENTION;
        }
        return reach() == bound ? SlotLimit.BOUND : SlotLimit.CPU;
    }

    boolean isOnTrial() {
        return trial != null;
    }

    boolean hasCeiling() {
        return ceiling != NO_CEILING;
    }

    /** Whether a queue may be due to slots that are about to change. */
    boolean isUnsettled() {
        return slots < reach() / MARGIN || (trial != null && !hasCeiling());
    }

    /** Sets the slots that fill a replica's processors. Small changes are ignored, since each goes to all callers. */
    void fitCpu(int fitting) {
        if (fitting > MARGIN * byCpu || fitting < byCpu / MARGIN || fitting >= bound) {
            byCpu = fitting;
            slots = Math.min(Math.max(slots, FIRST), reach());
            trial = present() > byCpu ? null : trial;
        }
    }

    /**
     * Takes in about a second.
     *
     * @param latest is saturated if the slots were full and calls waited
     * @param replicas at least 1
     */
    void watch(Window latest, int replicas, double heapFill, boolean hasColdCalls) {
        pausedSeconds += latest.seconds();
        if (heapFill > HEAP_AIM) {
            relieveHeap(latest.atOnce() / replicas);
            return;
        }
        if (trial == null && latest.atOnce() > MARGIN * slots * replicas) {
            window = Window.EMPTY; // calls of the time before a cut
        } else if (trial == null) {
            window = latest.isSaturated() && !window.isSaturated() ? latest : window.plus(latest);
        } else if (!follow(trial, latest, replicas)) {
            return;
        }
        double growth = Math.min(GROWTH, HEAP_AIM / heapFill);
        if (growth < MARGIN && latest.isSaturated() && slots < reach()) {
            setCeiling(slots, true);
        } else if (window.hasTurnedOver(LEAST_ANSWERS)) {
            judge(replicas, growth, hasColdCalls);
            window = Window.EMPTY;
        } else if (latest.isSaturated() && hasLongCalls(replicas)) {
            slots = (int) Math.min(reach(), Math.min(2, growth) * slots);
        }
    }

    /** A trial of such calls would take minutes. Calls behind a lock differ: they end one after the other from the start. */
    private boolean hasLongCalls(int replicas) {
        return window.seconds() >= 1.5 && window.answers() + window.failures() < 0.1 * slots * replicas;
    }

    private void relieveHeap(double concurrency) {
        trial = null;
        window = Window.EMPTY;
        if (concurrency <= slots && (!isHeapCeiling || pausedSeconds >= FIRST_PAUSE_SECONDS)) {
            setCeiling(concurrency / 2, true);
        }
    }

    private void judge(int replicas, double growth, boolean hasColdCalls) {
        double concurrency = window.atOnce() / replicas;
        double slowdown = usual.observe(window);
        knee.observe(window, replicas, usual.seconds());
        if (!hasColdCalls && isBeyondKnee(concurrency, slowdown)) {
            moveCeiling(knee.slots());
            return;
        }
        boolean isSlow = slowdown > SLOW && !hasColdCalls;
        boolean isFull = window.isSaturated();
        slowSeconds = Math.max(0, isSlow ? slowSeconds + window.seconds() : slowSeconds - window.seconds());
        boolean staysSlow = slowSeconds >= Math.max(PATIENCE_SECONDS, 20 * usual.seconds());
        int more =
                (int) Math.min(Math.min(bound, byCpu), slots * Math.min(growth, isSlow || hasCeiling() ? 2 : GROWTH));
        boolean mayRaise = isFull && more > slots && growth >= MARGIN && pausedSeconds >= pauseSeconds;
        boolean mayCut =
                isSlow && concurrency > MARGIN * FIRST && (staysSlow || (isFull && slowSeconds >= 5 * usual.seconds()));
        if (mayRaise && !(mayCut && (staysSlow || hasCeiling()))) {
            trial = new SlotTrial(window, slots, more, replicas);
        } else if (mayCut) {
            trial = new SlotTrial(window, slots, (int) (concurrency / 2), replicas);
            slowSeconds = 0;
        } else if (!isSlow) {
            if (!isFull) { // with full slots, contention would become the usual time, step by step
                relaxCeiling(slowdown < MARGIN && concurrency > ceiling / MARGIN);
            }
            int ample = (int) Math.min(reach(), growth * concurrency);
            slots = ample > MARGIN * slots || ample == reach() ? ample : slots;
        }
    }

    /**
     * Whether contention that a trial has proved is back. A new trial would hardly end, since the policy adds replicas within seconds. It
     * would later remove them again, as long as the ceiling promises more than a replica can serve.
     */
    private boolean isBeyondKnee(double concurrency, double slowdown) {
        boolean isSlower = slowdown > MARGIN * Math.exp(1 / Math.sqrt((double) window.answers()));
        boolean hasFullThroughput = concurrency / slowdown > knee.calls() / MARGIN; // unlike with a slower dependency
        return limit() == SlotLimit.CONTENTION
                && isSlower
                && hasFullThroughput
                && Math.min(ceiling, concurrency) > Math.max(FIRST, knee.slots());
    }

    private void relaxCeiling(boolean seemsNeedless) {
        calmSeconds += seemsNeedless ? window.seconds() : window.seconds() / 16;
        if (hasCeiling() && calmSeconds >= CALM_SECONDS) {
            calmSeconds = 0;
            ceiling = (int) Math.ceil(MARGIN * ceiling);
            if (ceiling >= bound) {
                removeCeiling();
            }
        }
    }

    /** Returns whether the trial has ended with a window that can be judged. */
    private boolean follow(SlotTrial running, Window latest, int replicas) {
        SlotTrial.Verdict verdict = running.watch(latest, replicas);
        if (verdict == SlotTrial.Verdict.RUNS) {
            return false;
        }
        trial = null;
        pausedSeconds = 0;
        if (verdict == SlotTrial.Verdict.CONTENDED) {
            setCeiling(running.enough(usual.seconds(), MARGIN), false);
            return false;
        }
        if (verdict == SlotTrial.Verdict.INDEPENDENT) {
            usual.restartAt(running.latest().work());
            slowSeconds = 0;
            if (running.isRaise()) {
                removeCeiling();
            }
        }
        if (running.isRaise() && hasCeiling()) {
            setCeiling(Math.max(ceiling, running.enough(usual.seconds(), MARGIN)), isHeapCeiling);
        }
        if (!running.isRaise() || hasCeiling()) {
            return false;
        }
        slots = running.slots();
        window = running.latest();
        return true;
    }

    private void setCeiling(double enough, boolean isForHeap) {
        moveCeiling(enough);
        isHeapCeiling = isForHeap;
        pauseSeconds = Math.max(FIRST_PAUSE_SECONDS, Math.min(LONGEST_PAUSE_SECONDS, 4 * pauseSeconds));
        pausedSeconds = 0;
    }

    private void moveCeiling(double enough) {
        ceiling = (int) Math.max(FIRST, Math.ceil(enough));
        calmSeconds = 0;
        slots = reach();
    }

    private void removeCeiling() {
        ceiling = NO_CEILING;
        pauseSeconds = 0;
    }

    /** Continues from the slots that the replicas have already. */
    void adopt(int found) {
        slots = Math.min(reach(), Math.max(slots, found));
    }

    void save(ByteBuffer out) {
        out.putInt(slots).putInt(ceiling).putFloat((float) usual.seconds()).put((byte) (isHeapCeiling ? 1 : 0));
    }

    void restore(ByteBuffer in) {
        slots = Math.max(1, Math.min(bound, in.getInt()));
        ceiling = Math.max(FIRST, in.getInt());
        usual.restartAt(in.getFloat());
        isHeapCeiling = in.get() != 0;
        pauseSeconds = hasCeiling() ? FIRST_PAUSE_SECONDS : 0;
    }
}
