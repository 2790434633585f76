package io.swell.worker.running;

import io.swell.shared.text.Failures;
import io.swell.worker.JobQueue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The jobs that one consumer has taken and not yet acknowledged or given back. Thread-safe. */
final class Leases<J> {

    private final JobQueue<J> queue;
    private final Set<BlockingJob<J>> jobs = ConcurrentHashMap.newKeySet();
    private final Outage renewals = new Outage();

    Leases(JobQueue<J> queue) {
        this.queue = queue;
    }

    void add(BlockingJob<J> job) {
        jobs.add(job);
    }

    void remove(BlockingJob<J> job) {
        jobs.remove(job);
    }

    /** Returns when no renewal of the job is under way, which would undo a release or a backoff. */
    synchronized void removeAndWait(BlockingJob<J> job) {
        jobs.remove(job);
    }

    Stream<BlockingJob<J>> all() {
        return jobs.stream();
    }

    /** Returns the jobs that another consumer has now. */
    synchronized List<BlockingJob<J>> renew() {
        List<BlockingJob<J>> held = all().filter(BlockingJob::needsLease).toList();
        try {
            Set<J> lost = held.isEmpty()
                    ? Set.of()
                    : new HashSet<>(queue.renewLeases(
                            held.stream().map(each -> each.job).toList()));
            renewals.ended();
            return held.stream().filter(each -> lost.contains(each.job)).toList();
        } catch (Throwable e) {
            if (renewals.failed(e, System.nanoTime())) {
                UserCalls.LOG.warn(
                        "Cannot renew leases; running jobs may run twice. Check the connection to the queue's server. cause={}",
                        Failures.rootCause(e));
            }
            return List.of();
        }
    }

    Optional<String> whyNotRenewed() {
        return renewals.cause();
    }
}
