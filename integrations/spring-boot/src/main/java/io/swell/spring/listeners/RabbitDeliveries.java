package io.swell.spring.listeners;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;

/** Learns from the delivered messages of one listener what RabbitMQ does not tell a client otherwise. Thread-safe. */
final class RabbitDeliveries {

    /** A loop with more messages than this needs as many consumers at a prefetch of 1. */
    private static final int REMEMBERED = 1_000;

    /** Hashes of the latest messages that were delivered again, oldest first. */
    private final Set<Integer> redelivered = new LinkedHashSet<>();

    private volatile boolean areCounted;
    private volatile boolean doExpire;

    /** Whether a message has had the delivery count of a quorum queue. */
    boolean areCounted() {
        return areCounted;
    }

    /** Whether a message has had a short expiration of its own. */
    boolean doExpire() {
        return doExpire;
    }

    /** Precedes the application's processors, which may throw. */
    MessagePostProcessor watcher(Runnable restorePrefetch) {
        class Watcher implements MessagePostProcessor, PriorityOrdered {
            @Override
            public Message postProcessMessage(Message message) {
                if (needsPrefetch(message)) {
                    restorePrefetch.run();
                }
                return message;
            }

            @Override
            public int getOrder() {
                return Ordered.HIGHEST_PRECEDENCE;
            }
        }
        return new Watcher();
    }

    /**
     * A rejected message returns to the head of its queue, so a consumer with a prefetch of 1 gets no other. And a message expires only
     * while it is in the queue.
     */
    private boolean needsPrefetch(Message message) {
        MessageProperties properties = message.getMessageProperties();
        if (!areCounted && properties.getHeaders().containsKey("x-delivery-count")) {
            areCounted = true;
        }
        if (properties.getExpiration() != null && RabbitQueues.isShort(properties.getExpiration())) {
            doExpire = true;
            return true;
        }
        return Boolean.TRUE.equals(properties.getRedelivered())
                && isRepeated(Objects.hash(properties.getMessageId(), Arrays.hashCode(message.getBody())));
    }

    /** One redelivery is usual after a crash. */
    private synchronized boolean isRepeated(int hash) {
        if (redelivered.size() > REMEMBERED) {
            redelivered.remove(redelivered.iterator().next());
        }
        return !redelivered.add(hash);
    }
}
