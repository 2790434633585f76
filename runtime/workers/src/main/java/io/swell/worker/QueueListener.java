package io.swell.worker;

/**
 * Lets a queue notify its replica at any time, for example of new jobs. Thread-safe; no method blocks or throws.
 *
 * @param <J> class of the jobs
 */
public interface QueueListener<J> {

    /** Jobs may be waiting: a replica with a free slot polls at once, or again after the poll that is under way. */
    void jobsAvailable();

    /**
     * A job now belongs to another consumer. Its context is abandoned and a blocking task is interrupted. The job is neither
     * acknowledged, failed nor released. Nothing happens if no equal job runs.
     */
    void leaseLost(J job);

    /**
     * Some jobs do not move, as behind a record that always fails. The deployment is {@code degraded} with this text until {@link
     * #recovered}. A queue that can take no job at all fails its polls instead.
     */
    void problem(String why);

    /** The last problem is over. */
    void recovered();

    /** A listener that ignores everything, for a queue that is used without a replica. */
    static <J> QueueListener<J> none() {
        return new QueueListener<>() {
            @Override
            public void jobsAvailable() {}

            @Override
            public void leaseLost(J job) {}

            @Override
            public void problem(String why) {}

            @Override
            public void recovered() {}
        };
    }
}
