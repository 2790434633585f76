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

    /** The heap without the jobs, at one collection. */
    private record Rest(long bytes, long atNanos) {}

    private final long max;

    /** Ascending in size and in time. */
    private final Deque<Rest> rests = new ArrayDeque<>();

    private long collections = -1;
    private Collected previous = new Collected(0, false);

    /** The share of their allocations that running jobs hold. */
    private double survival = 1;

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
        if (!mayHideJobs && !rests.isEmpty() && before > 0) {
            double grown = Math.max(0, after - rest());
            held = Math.min(held, grown);
            learn(grown, before);
        }
        remember(Math.max(0, after - (long) held), nowNanos);
    }

    /** The share falls only by halves, and only while the jobs use much of their room, so that they at most double at a time. */
    private void learn(double grown, long allocated) {
        double most = Math.min(1, (grown + NOISE * max) / (double) allocated);
        if (most < survival && held(allocated) >= bytes() / 4) {
            survival = Math.max(most, survival / 2);
        } else {
            survival =
                    Math.max(survival, Math.min(1, (grown - NOISE * max) / Math.max((double) allocated, NOISE * max)));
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

    /** What they may hold, up to the limit of the heap that placement uses. */
    long bytes() {
        return (long) Math.max(LEAST_SHARE * max, ReplicaHostSettings.FULL_HEAP * max - rest());
    }
}
