package io.swell.spring.listeners;

import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Deliveries;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * Creates the containers of one listener with the application's own factory, and reads its backlog. A constructor throws {@link
 * IllegalArgumentException} if replicas could not share the listener's messages.
 */
interface BrokerAdapter {

    /** The concurrency that the listener would have without Swell. */
    int concurrency();

    PrefetchSetting prefetch();

    /** A container that is not started yet, and that runs its jobs through {@code deliveries}. One call at a time. */
    SmartLifecycle newContainer(Deliveries deliveries, int prefetch) throws Exception;

    /** Throws if the broker or a queue is missing. */
    Backlog backlog(int slots) throws Exception;

    default void closeBacklog() {}

    /**
     * The setting that limits how many messages a consumer holds.
     *
     * @param value the application's, or the library's default
     * @param isFixed whether Swell must leave it as it is
     * @param timeout after which the broker gives those messages to another consumer
     */
    record PrefetchSetting(String name, int value, boolean isFixed, Optional<BrokerTimeout> timeout) {}

    record BrokerTimeout(String name, Duration value) {}

    /** An advice that runs a call as a job. Its argument at this position is the message or the batch. */
    static MethodInterceptor counting(Deliveries deliveries, String method, int position) {
        return call -> {
            if (!call.getMethod().getName().equals(method)) {
                return call.proceed();
            }
            return deliveries.<@Nullable Object>run(count(call.getArguments()[position]), () -> {
                try {
                    return call.proceed();
                } catch (Throwable e) {
                    ReflectionUtils.rethrowException(e);
                    throw new AssertionError(e);
                }
            });
        };
    }

    static int count(Object delivered) {
        return delivered instanceof Iterable<?> batch
                ? (int) StreamSupport.stream(batch.spliterator(), false).count()
                : 1;
    }
}
