package io.swell.spring.listeners;

import com.rabbitmq.client.Channel;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.listener.AsyncConsumerRestartedEvent;
import org.springframework.amqp.rabbit.listener.AsyncConsumerStartedEvent;
import org.springframework.amqp.rabbit.listener.BlockingQueueConsumer;

/** Counts the prefetched messages of RabbitMQ's simple containers. Those of a direct one are hidden in the client. Thread-safe. */
final class HeldMessages {

    /** Weak, since not each end of a consumer is published. */
    private final Map<BlockingQueueConsumer, Collection<?>> buffers = new WeakHashMap<>();

    /** Takes any event of a container. */
    void note(Object event) {
        if (event instanceof AsyncConsumerStartedEvent started) {
            add(started.getConsumer());
        } else if (event instanceof AsyncConsumerRestartedEvent restarted) {
            add(restarted.getNewConsumer());
        }
    }

    private synchronized void add(Object any) {
        if (any instanceof BlockingQueueConsumer consumer) {
            buffers.put(consumer, SpringField.RABBIT_HELD.get(consumer, Collection.class));
        }
    }

    /** The messages of a closed channel are back in their queue. */
    synchronized IntSummaryStatistics byConsumer() {
        return buffers.entrySet().stream()
                .filter(each -> isOpen(each.getKey().getChannel()))
                .mapToInt(each -> each.getValue().size())
                .summaryStatistics();
    }

    private static boolean isOpen(@Nullable Channel channel) {
        return channel != null && channel.isOpen();
    }
}
