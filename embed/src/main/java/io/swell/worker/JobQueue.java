package io.swell.worker;

import java.util.List;

/**
 * One consumer of a queue with a blocking client, for {@link QueueWorker#of}. Methods are called from several threads. While the
 * server is away they must fail within seconds, and work again when it is back.
 *
 * @param <J> class of the jobs
 */
public interface JobQueue<J> extends AutoCloseable {

    /** The jobs that wait for any consumer. */
    Backlog backlog() throws Exception;

    /** Takes up to so many jobs, which other consumers then do not get. */
    List<J> take(int most) throws Exception;

    /** No more jobs will be taken; running ones go on. Must not block. */
    default void finish() {}

    /** Extends the leases of running jobs. Called every two seconds while there are any. */
    default void renew(List<J> running) throws Exception {}

    /** Acknowledges a job. Repeated until it succeeds. */
    void done(J job) throws Exception;

    /** Notes that a job failed, usually to offer it again later. */
    void failed(J job, Throwable cause) throws Exception;

    /** Offers an unfinished job to other consumers. */
    void release(J job) throws Exception;

    @Override
    default void close() {}
}
