package io.swell.replica.gate;

import io.swell.replica.gate.NodeProbe.Heap;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.shared.config.ReplicaHostSettings;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Estimates how much heap one deployment's running jobs may hold, and teaches each kind of job its {@link Survival}. Pure; sizes are bytes.
 */
final class HeapRoom {

    /** Jobs may always have this share of the heap. Taking it away would stop the service and hardly relieve the heap. */
    static final double LEAST_SHARE = 0.1;

    /** Garbage makes the heap after a collection vary by about this share. */
    private static final double NOISE = 0.04;

    /** A collection may leave old garbage, so the lowest reading of this time counts. */
    private static final long MEMORY_NANOS = 30_000_000_000L;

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

    HeapRoom(long max) {
        this.max = max;
    }

    /** Whether there was a collection since the last one that it has observed. */
    boolean isNews(Heap heap) {
        return heap.collections() != collections;
    }

    /** @param allocated by the running jobs of each kind so far */
    void observe(Heap heap, Map<Survival, Long> allocated, long nowNanos) {

        collections = heap.collections();
        long after = heap.latest().bytes();
        long since = Math.max(0, heap.usedBytes() - after);
        long all = allocated.values().stream().mapToLong(Long::longValue).sum();
        long before = Math.max(0, all - since);
        double held = (double) before
                / Math.max(1, all)
                * allocated.entrySet().stream()
                        .mapToDouble(it -> it.getKey().held(it.getValue()))
                        .sum();
        // What the jobs hold may have taken the place of old garbage.
        boolean mayHideJobs = held <= after
                && (after < previous.bytes() - NOISE * max || (heap.latest().isComplete() && !previous.isComplete()));
        previous = heap.latest();
        if (!rests.isEmpty() && before > 0) {
            double grown = Math.max(0, after - rest());
            if (Math.min(grown, (double) before) >= TELLING * bytes()) {
                double least = Math.min(1, (grown - NOISE * max) / (double) before);
                allocated.keySet().forEach(kind -> kind.isAtLeast(least, nowNanos));
            }
            if (!mayHideJobs) {
                held = Math.min(held, grown);
                lowerSurvival(allocated, since, grown, nowNanos);
            }
        }
        remember(Math.max(0, after - (long) held), nowNanos);
    }

    /** A collection does not tell whose objects have survived, so each kind is charged all of them. */
    private void lowerSurvival(Map<Survival, Long> allocated, long since, double grown, long nowNanos) {
        allocated.forEach((kind, bytes) -> {
            long before = bytes - since;
            if (kind.held(before) >= TELLING * bytes() / allocated.size()) {
                kind.isAtMost((grown + NOISE * max) / (double) before, nowNanos);
            }
        });
    }

    private void remember(long bytes, long nowNanos) {
        rests.removeIf(each -> each.bytes() >= bytes || nowNanos - each.atNanos() > MEMORY_NANOS);
        rests.add(new Rest(bytes, nowNanos));
    }

    private long rest() {
        return rests.isEmpty() ? 0 : rests.getFirst().bytes();
    }

    /** What the jobs may hold, below the limit of the heap that placement uses. */
    long bytes() {
        return (long) Math.max(LEAST_SHARE * max, USABLE * (ReplicaHostSettings.FULL_HEAP * max - rest()));
    }
}
