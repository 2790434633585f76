package io.swell.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A worker for a library that takes, runs and acknowledges jobs on its own threads, such as a listener container of Spring. Swell only
 * counts the jobs, and starts and stops the consumption. One instance serves all replicas of a process; its methods may block.
 */
public interface QueueConsumer {

    /** What a replica offers its consumer. Thread-safe. */
    interface Deliveries {

        /** How many jobs the consumer should run concurrently: {@code max-ongoing-requests}. */
        int slots();

        /**
         * Runs a job on this thread, and counts it. It is never delayed, refused or interrupted, since the library would take that for
         * a failure of the job.
         *
         * @param messages by how much the job reduces the backlog; more than 1 for a batch
         */
        <T extends @Nullable Object> T run(int messages, Callable<T> job) throws Exception;

        /**
         * The same for messages that may have timestamps.
         *
         * @param dueSince as {@link JobQueue#dueSince}
         */
        default <M, T extends @Nullable Object> T run(
                List<M> messages, Function<M, Optional<Instant>> dueSince, Callable<T> job) throws Exception {
            return run(messages.size(), job);
        }

        /** Waits at most so long for the replica to drain, and returns whether it does. */
        boolean awaitDrain(Duration limit) throws InterruptedException;

        /** No job can be taken. The deployment is {@code degraded} with this cause until a job begins, or until {@link #recovered}. */
        void failed(Throwable cause);

        /** Jobs can be taken again. */
        void recovered();
    }

    /**
     * What the consumers of one process know of waiting jobs, beyond the backlog. The status may show the texts.
     *
     * @param held jobs that they have fetched and not begun, if the backlog leaves those out
     * @param disorder why jobs may not begin in the order of their arrival; empty if they do
     * @param unseen why jobs may wait long without being in the backlog or in {@code held}; empty if none does
     */
    record Fetched(long held, String disorder, String unseen) {

        /** The backlog tells everything. */
        public static final Fetched NONE = new Fetched(0, "", "");

        public Fetched {
            if (held < 0) {
                throw new IllegalArgumentException("held must not be negative, was: " + held);
            }
            Objects.requireNonNull(disorder, "disorder");
            Objects.requireNonNull(unseen, "unseen");
        }
    }

    /**
     * Consumes for one replica, on a thread of its own. When the replica drains, it must stop taking jobs, and return once the last is
     * acknowledged. If it returns earlier, it is called again. If it throws, it has {@linkplain Deliveries#failed failed}, and is
     * called again after 5 s.
     */
    void consume(Deliveries deliveries) throws Exception;

    /** As {@link QueueWorker#backlog}. Called in one process of the cluster, one call at a time. */
    Backlog backlog() throws Exception;

    /** Called about once a second in each process. Must not block. */
    default Fetched fetched() {
        return Fetched.NONE;
    }

    /** Frees the connections of {@link #backlog} until its next call. */
    default void closeBacklog() {}

    /** Whether the application has stopped or paused the consumption in this process. Replicas would not help then. Must not block. */
    default boolean isStopped() {
        return false;
    }

    /** As {@link Backlog#needsReplica()}, for a reason that only this process may know. Must not block. */
    default String needsReplica() {
        return "";
    }
}
