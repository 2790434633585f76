package io.swell.postgres;

import io.swell.postgres.PostgresQueue.Job;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Prefetches jobs while they are so short that a query for each would take longer than the job. Their leases are not renewed: they
 * begin soon or go back. Thread-safe.
 */
final class Lookahead {

    private static final int MOST = 32;
    private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long STALE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Queue<Job> jobs = new ArrayDeque<>();
    private int size;
    private long takenNanos;
    private long endedNanos;

    /** A job that is done soon after its take allows one more job ahead, and any other halves their number. */
    synchronized void ended(long leasedNanos, long nowNanos) {
        size = nowNanos - leasedNanos <= SHORT_NANOS ? Math.min(MOST, size + 1) : size / 2;
        endedNanos = nowNanos;
    }

    /** How many jobs to take beyond the free slots. After a pause none, so that a new batch spreads over all replicas. */
    synchronized int wanted(long nowNanos) {
        if (nowNanos - endedNanos > STALE_NANOS) {
            size = 0;
        }
        return size;
    }

    synchronized void addAll(List<Job> taken, long nowNanos) {
        jobs.addAll(taken);
        takenNanos = nowNanos;
    }

    synchronized List<Job> remove(int most) {
        List<Job> first = new ArrayList<>();
        while (first.size() < most && !jobs.isEmpty()) {
            first.add(jobs.remove());
        }
        return first;
    }

    /** The jobs that have waited too long, as behind a long job or in a process that was frozen. */
    synchronized List<Job> removeStale(long nowNanos) {
        if (jobs.isEmpty() || nowNanos - takenNanos <= STALE_NANOS) {
            return List.of();
        }
        size = 0;
        return remove(jobs.size());
    }
}
