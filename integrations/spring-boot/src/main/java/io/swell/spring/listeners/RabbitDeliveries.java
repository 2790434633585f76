package io.swell.spring.listeners;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;

/** Learns from the delivered messages of one listener what RabbitMQ does not tell a client otherwise. Thread-safe. */
final class RabbitDeliveries {

    /** Assumed until a larger message is seen. */
    private static final int USUAL_BYTES = 1_024;

    /** The property {@code timestamp} has whole seconds, which is too coarse for a shorter goal. */
    private static final Duration LONG_GOAL = Duration.ofSeconds(10);

    private final FailingMessages failing = new FailingMessages();
    private final LongAccumulator largestBytes = new LongAccumulator(Math::max, USUAL_BYTES);
    private final LongAccumulator shortestTtlMillis = new LongAccumulator(Math::min, Long.MAX_VALUE);

    private final LongAccumulator lowestPriority = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAccumulator highestPriority = new LongAccumulator(Math::max, 0);
    private volatile boolean areCounted;

    /** Whether a message has had the delivery count of a quorum queue. */
    boolean areCounted() {
        return areCounted;
    }

    /** Of the messages' own expirations; {@link Long#MAX_VALUE} for none. */
    long shortestTtlMillis() {
        return shortestTtlMillis.get();
    }

    long largestBytes() {
        return largestBytes.get();
    }

    /** Messages of equal priority keep their order. A lower one shows only once such a message is delivered. */
    boolean differInPriority() {
        return lowestPriority.get() < highestPriority.get();
    }

    FailingMessages failing() {
        return failing;
    }

    /** The broker's timestamp, or else the producer's. A message keeps both through a failure, and through a queue that delays it. */
    static Optional<Instant> dueSince(Message message, Duration goal) {
        MessageProperties properties = message.getMessageProperties();
        if (Boolean.TRUE.equals(properties.getRedelivered())
                || properties.getHeaders().containsKey("x-death")) {
            return Optional.empty();
        }
        if (properties.getHeaders().get("timestamp_in_ms") instanceof Long millis) {
            return Optional.of(Instant.ofEpochMilli(millis));
        }
        return Optional.ofNullable(properties.getTimestamp())
                .filter(_ -> goal.compareTo(LONG_GOAL) >= 0)
                .map(second -> second.toInstant().plusMillis(500));
    }

    void succeeded(Message message) {
        failing.succeeded(String.valueOf(message.getMessageProperties().getConsumerTag()));
    }

    /** Precedes the application's processors, which may throw. */
    MessagePostProcessor watcher(int prefetch) {
        class Watcher implements MessagePostProcessor, PriorityOrdered {
            @Override
            public Message postProcessMessage(Message message) {
                note(message, prefetch);
                return message;
            }

            @Override
            public int getOrder() {
                return Ordered.HIGHEST_PRECEDENCE;
            }
        }
        return new Watcher();
    }

    private void note(Message message, int prefetch) {
        MessageProperties properties = message.getMessageProperties();
        if (!areCounted && properties.getHeaders().containsKey("x-delivery-count")) {
            areCounted = true;
        }
        int priority = Objects.requireNonNullElse(properties.getPriority(), 0);
        lowestPriority.accumulate(priority);
        highestPriority.accumulate(priority);
        if (properties.getExpiration() != null) {
            shortestTtlMillis.accumulate(RabbitQueues.number(properties.getExpiration()));
        }
        largestBytes.accumulate(message.getBody().length);
        failing.delivered(
                String.valueOf(properties.getConsumerTag()),
                Boolean.TRUE.equals(properties.getRedelivered()),
                prefetch,
                System.nanoTime());
    }
}
