package io.swell.spring.listeners;

import io.swell.spring.listeners.ScaledListener.Started;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Fetched;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.springframework.context.SmartLifecycle;

/**
 * Creates the containers of one listener with the application's own factory, and reads its backlog. A constructor throws {@link
 * IllegalArgumentException} if replicas could not share the listener's messages.
 */
interface BrokerAdapter {

    /** Marks the container that stands for a scaled listener in Spring's registry. It consumes nothing itself. */
    interface Registered extends SmartLifecycle {}

    Registered registered();

    /** The concurrency that the listener would have without Swell. */
    int concurrency();

    PrefetchSetting prefetch();

    /** A container that is not started yet, and that runs its jobs through {@code replica}. One call at a time. */
    SmartLifecycle newContainer(ReplicaContainer replica) throws Exception;

    /** Throws if nothing can be read. */
    Backlog backlog(int slots) throws Exception;

    default void closeBacklog() {}

    /** The queues that the application can change at run time. Containers are replaced when it does. */
    default List<String> queues() {
        return List.of();
    }

    default boolean isPaused() {
        return false;
    }

    /** Applies the application's pauses to a container; called before its start, and repeatedly afterwards. */
    default void applyPauses(SmartLifecycle container) {}

    /** Whether a container that no longer runs has yet to publish why. */
    default boolean isStopping(SmartLifecycle container) {
        return false;
    }

    /** Whether a returned message may be dropped: by a limit on deliveries, on its age or on the queue's length. */
    default boolean mayLoseReturns() {
        return false;
    }

    /** Why the last replica must stay, as far as this JVM knows; empty if it may stop. Does not block. */
    default String needsReplica() {
        return "";
    }

    /**
     * The setting that limits how many messages a consumer holds.
     *
     * @param value the application's, or the library's default
     * @param isFixed whether Swell must leave it as it is
     * @param timeout after which the broker gives those messages to another consumer
     */
    record PrefetchSetting(String name, int value, boolean isFixed, Optional<BrokerTimeout> timeout) {

        PrefetchSetting fixed() {
            return new PrefetchSetting(name, value, true, timeout);
        }
    }

    record BrokerTimeout(String name, Duration value) {}

    /** The messages in a message or a batch. */
    static <M> List<M> messages(Object delivered, Class<M> type) {
        return delivered instanceof Iterable<?> batch
                ? StreamSupport.stream(batch.spliterator(), false)
                        .map(type::cast)
                        .toList()
                : List.of(type.cast(delivered));
    }

    /** Raises the prefetch while a low one would do harm. Each replica calls it several times a second. */
    default void checkPrefetch(Started listener) {}

    /** Does not block. */
    default Fetched fetched(Started listener) {
        return Fetched.NONE;
    }

    /** Whether prefetched messages are missing from the backlog. */
    default boolean hidesHeldMessages() {
        return false;
    }
}
