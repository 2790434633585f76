package io.swell.worker;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One consumer of a queue with a blocking client, for {@link QueueWorker#of}. Methods are called from several threads. While the
 * server is away they must fail within seconds, and work again when it is back.
 *
 * @param <J> class of the jobs
 */
public interface JobQueue<J> extends AutoCloseable {

    /**
     * Called once, before the first {@link #take}, and never for the instance that only answers {@link #backlog}. This is the place
     * to check what the queue assumes, and to listen for new jobs. If it fails, the replica cannot start and the status says why.
     */
    default void start(QueueListener<J> listener) throws Exception {}

    /** The jobs that wait for any consumer. */
    Backlog backlog() throws Exception;

    /**
     * Takes up to so many jobs, which other consumers then do not get. It may wait about a second for the first. If it keeps
     * failing, the deployment is {@code degraded} with the cause.
     */
    List<J> take(int most) throws Exception;

    /**
     * Takes a job that is in memory already, for the slot and thread of one that was just acknowledged. That saves a poll for each
     * job. Must not block. Not called for a queue that acknowledges in batches.
     */
    default Optional<J> next(J done) {
        return Optional.empty();
    }

    /** Names a job in logs and traces, such as {@code images/17}; empty for no name. Must not block. */
    default String nameOf(J job) {
        return "";
    }

    /** When this attempt of a job became due, if the queue can tell. Otherwise its wait is derived from the counts. Must not block. */
    default Optional<Instant> dueSince(J job) {
        return Optional.empty();
    }

    /** No more jobs will be taken; running ones go on. Must not block. */
    default void finish() {}

    /** Extends the leases of running jobs, for a queue that cannot tell whether it still has them. */
    default void renew(List<J> running) throws Exception {}

    /**
     * Extends the leases of running jobs. Called every two seconds while there are any, on a thread that runs no job.
     *
     * @return the jobs that this consumer no longer owns; see {@link QueueListener#leaseLost}
     */
    default List<J> renewLeases(List<J> running) throws Exception {
        renew(running);
        return List.of();
    }

    /** Acknowledges a job. Repeated until it succeeds. */
    void done(J job) throws Exception;

    /** Most jobs for one {@link #doneAll}. With 1, each job's thread calls {@link #done}. */
    default int acknowledgementBatchSize() {
        return 1;
    }

    /**
     * Acknowledges the jobs that ended during the last call of this method; no job waits for a batch to fill. If it fails, each job
     * is acknowledged with {@link #done}.
     */
    default void doneAll(List<J> jobs) throws Exception {
        for (J job : jobs) {
            done(job);
        }
    }

    /**
     * Notes that a job failed: it is offered again after a {@link Backoff}, or it is dead. If this fails, it is repeated for a few
     * seconds.
     *
     * @param cause what the task threw, or a {@link java.util.concurrent.TimeoutException} if it took too long
     */
    void failed(J job, Throwable cause) throws Exception;

    /** Offers an unfinished job to other consumers. */
    void release(J job) throws Exception;

    @Override
    default void close() {}
}
