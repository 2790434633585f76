package io.swell.replica.gate;

import io.swell.replica.gate.NodeProbe.Heap;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.shared.config.ReplicaHostSettings;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates how much heap one deployment's running jobs may hold. The JVM counts only what a thread allocates, so all of that counts as held
 * until collections show that less survives. Pure; sizes are bytes.
 */
final class HeapRoom {

    /** Jobs may always have this share of the heap. Taking it away would stop the service and hardly relieve the heap. */
    static final double LEAST_SHARE = 0.1;

    /** Garbage makes the heap after a collection vary by about this share. */
    private static final double NOISE = 0.04;

    /** A collection may leave old garbage, so the lowest reading of this time counts. */
    private static final long MEMORY_NANOS = 30_000_000_000L;

    /** For which the highest surviving share counts. */
    private static final long PEAK_NANOS = 10_000_000_000L;

    /** The share of their room from which jobs stand out from the rest of the heap. */
    private static final double TELLING = 0.25;

    /** Of the free heap, since arrays take more than their size: G1 fits only three of 256 KiB into a region of 1 MiB. */
    private static final double USABLE = 0.8;

    /** The heap without the jobs, at one collection. */
    private record Rest(long bytes, long atNanos) {}

    private final long max;

    /** Ascending in size and in time. */
    private final Deque<Rest> rests = new ArrayDeque<>();

    private long collections = -1;
    private Collected previous = new Collected(0, false);

    /** The share of their allocations that running jobs hold. */
    private double survival = 1;

    private double peak;
    private long peakNanos;

    HeapRoom(long max) {
        this.max = max;
    }

    /** @param allocated by the running jobs so far */
    void observe(Heap heap, long allocated, long nowNanos) {
        if (heap.collections() == collections) {
            return;
        }
        collections = heap.collections();
        long after = heap.latest().bytes();
        long before = Math.max(0, allocated - Math.max(0, heap.usedBytes() - after));
        // What the jobs hold may have taken the place of old garbage.
        boolean mayHideJobs = survival * (double) before <= after
                && (after < previous.bytes() - NOISE * max || (heap.latest().isComplete() && !previous.isComplete()));
        previous = heap.latest();
        double held = survival * (double) before;
        if (!rests.isEmpty() && before > 0) {
            double grown = Math.max(0, after - rest());
            followPeak(grown, before, nowNanos);
            if (!mayHideJobs) {
                held = Math.min(held, grown);
                lowerSurvival(grown, before);
            }
            survival = Math.max(survival, peak);
        }
        remember(Math.max(0, after - (long) held), nowNanos);
    }

    /** The share does not fall below a recent peak, since a collection may meet jobs that are just ending. */
    private void followPeak(double grown, long allocated, long nowNanos) {
        peak = nowNanos - peakNanos > PEAK_NANOS ? 0 : peak;
        double least = Math.min(1, (grown - NOISE * max) / (double) allocated);
        if (Math.min(grown, (double) allocated) >= TELLING * bytes() && least >= peak) {
            peak = least;
            peakNanos = nowNanos;
        }
    }

    /** By halves, so that the jobs at most double at a time. */
    private void lowerSurvival(double grown, long allocated) {
        if (held(allocated) >= TELLING * bytes()) {
            survival = Math.min(survival, Math.max((grown + NOISE * max) / (double) allocated, survival / 2));
        }
    }

    private void remember(long bytes, long nowNanos) {
        rests.removeIf(each -> each.bytes() >= bytes || nowNanos - each.atNanos() > MEMORY_NANOS);
        rests.add(new Rest(bytes, nowNanos));
    }

    private long rest() {
        return rests.isEmpty() ? 0 : rests.getFirst().bytes();
    }

    /** What jobs hold that have allocated so much. */
    long held(long allocated) {
        return (long) (survival * (double) allocated);
    }

    /** What they may hold, below the limit of the heap that placement uses. */
    long bytes() {
        return (long) Math.max(LEAST_SHARE * max, USABLE * (ReplicaHostSettings.FULL_HEAP * max - rest()));
    }
}
