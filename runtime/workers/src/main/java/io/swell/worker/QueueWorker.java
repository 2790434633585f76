package io.swell.worker;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.worker.running.BlockingWorker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * User code of a deployment whose replicas take jobs from a queue. Each replica has its own instance. One more instance in the
 * cluster is never started and only answers {@link #backlog}, so expensive preparations belong in {@link #start}.
 *
 * <p>Methods of an instance are called one at a time and should not block; {@link #of} adapts code that does.
 *
 * @param <J> class of the jobs
 */
public interface QueueWorker<J> {

    /** Creates the instances of a worker. */
    @FunctionalInterface
    interface Factory {
        QueueWorker<?> create(ReplicaContext replica) throws Exception;

        /** Called once for each instance, after its {@link QueueWorker#stop}: for a factory that takes them from a container. */
        default void close(QueueWorker<?> worker) throws Exception {}
    }

    /** Does one job, and may block. It is interrupted at its timeout, if it loses its lease, or if its node ends first. */
    @FunctionalInterface
    interface Task<J> {
        void run(J job) throws Exception;
    }

    /** A {@link Task} that can ask for the job's request id, its remaining time, and whether it should stop. */
    @FunctionalInterface
    interface TaskWithContext<J> {
        void run(J job, RequestContext context) throws Exception;
    }

    /** A worker that runs the task for each job of the queue, up to {@code max-ongoing-requests} at a time, and closes the queue. */
    static <J> QueueWorker<J> of(JobQueue<J> queue, Task<J> task) {
        return withContext(queue, (job, context) -> task.run(job));
    }

    /** The same with a timeout for each attempt. A task that takes longer is interrupted, and its job fails when it has returned. */
    static <J> QueueWorker<J> of(JobQueue<J> queue, Task<J> task, Duration timeout) {
        return withContext(queue, (job, context) -> task.run(job), timeout);
    }

    /** As {@link #of(JobQueue, Task)}. */
    static <J> QueueWorker<J> withContext(JobQueue<J> queue, TaskWithContext<J> task) {
        return new BlockingWorker<>(queue, task, Optional.empty());
    }

    /** As {@link #of(JobQueue, Task, Duration)}. */
    static <J> QueueWorker<J> withContext(JobQueue<J> queue, TaskWithContext<J> task, Duration timeout) {
        return new BlockingWorker<>(queue, task, Optional.of(timeout));
    }

    /** Called once, before the first poll. If it fails, the replica cannot start. */
    default CompletionStage<Void> start(ReplicaContext replica) throws Exception {
        return completedFuture(null);
    }

    /** Called once, after {@link #start} and before the first poll. If it fails, the replica cannot start. */
    default CompletionStage<Void> listen(QueueListener<J> listener) throws Exception {
        return completedFuture(null);
    }

    /** Called every second, also at zero replicas. While it fails or takes more than 10 s, the number of replicas stays. */
    CompletionStage<Backlog> backlog() throws Exception;

    /** Takes up to {@code free} jobs, or none. The stage must complete, also if the server is away: the next poll waits for it. */
    CompletionStage<List<J>> poll(int free) throws Exception;

    /**
     * Does a job and acknowledges it. The job has a slot until the stage completes; a failure is logged and counted.
     *
     * @param context is abandoned at the job's timeout, if it loses its lease, or if the node ends first
     */
    CompletionStage<Void> work(J job, RequestContext context) throws Exception;

    /** The time after which a job's context is abandoned; empty for none. May be called from any thread. */
    default Optional<Duration> timeout(J job) {
        return Optional.empty();
    }

    /** Names a job in logs and traces; empty for no name. May be called from any thread. */
    default String nameOf(J job) {
        return "";
    }

    /** As {@link JobQueue#dueSince}. May be called from any thread. */
    default Optional<Instant> dueSince(J job) {
        return Optional.empty();
    }

    /** Called once when the replica drains: no poll follows, and running jobs go on. */
    default void finish() throws Exception {}

    /**
     * Returns an abandoned job to the queue. By default that is left to the queue's own timeout. The stage of {@link #work} may still be
     * open: end that work first, or the job can run twice at a time. A worker for a {@link JobQueue} does so itself.
     */
    default CompletionStage<Void> release(J job) throws Exception {
        return completedFuture(null);
    }

    /** Called once, last, also for an instance that was not started. */
    default CompletionStage<Void> stop() throws Exception {
        return completedFuture(null);
    }
}
