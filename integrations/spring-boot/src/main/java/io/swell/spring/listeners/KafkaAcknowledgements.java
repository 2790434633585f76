package io.swell.spring.listeners;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.support.Acknowledgment;

/**
 * Keeps a consumer's partitions until its listener has acknowledged their records from another thread. Each change of the number of replicas
 * moves partitions, and their next consumer would run those records again. Thread-safe.
 */
final class KafkaAcknowledgements implements ConsumerAwareRebalanceListener {

    /** The wait before any acknowledgement has shown how long they take. The whole group waits, so it is short. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(30);

    private final @Nullable ConsumerRebalanceListener own;
    private final Duration longestWait;
    private final BooleanSupplier isClosing;

    /** For each partition, the highest offset that is not acknowledged. */
    private final Map<TopicPartition, Long> open = new HashMap<>();

    /** How long to wait; zero if all acknowledgements came from the consumer's own thread, and null before the first. */
    private @Nullable Duration patience;

    /**
     * @param own the application's listener
     * @param longestWait well below the time after which the group drops the consumer
     */
    KafkaAcknowledgements(@Nullable ConsumerRebalanceListener own, Duration longestWait, BooleanSupplier isClosing) {
        this.own = own;
        this.longestWait = longestWait;
        this.isClosing = isClosing;
    }

    /** Returns what the listener gets in place of Spring's acknowledgement for these records. */
    Acknowledgment watch(Acknowledgment springs, List<Object> records) {
        Map<TopicPartition, Long> offsets = records.stream()
                .map(record -> (ConsumerRecord<?, ?>) record)
                .collect(Collectors.toMap(
                        record -> new TopicPartition(record.topic(), record.partition()),
                        ConsumerRecord::offset,
                        Math::max));
        synchronized (this) {
            open.putAll(offsets);
        }
        long consumerThread = Thread.currentThread().threadId();
        long beganNanos = System.nanoTime();
        ProxyFactory proxy = new ProxyFactory(springs);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            if (call.getMethod().getName().matches("acknowledge|nack")) {
                boolean isLate = Thread.currentThread().threadId() != consumerThread;
                settled(offsets, Duration.ofNanos(isLate ? System.nanoTime() - beganNanos : 0));
            }
            return result;
        });
        return (Acknowledgment) proxy.getProxy();
    }

    private synchronized void settled(Map<TopicPartition, Long> offsets, Duration delay) {
        Duration needed = delay.isZero() ? delay : delay.multipliedBy(2).plus(FIRST_PATIENCE);
        patience = patience == null || needed.compareTo(patience) > 0 ? needed : patience;
        offsets.forEach((partition, offset) -> open.remove(partition, offset));
        notifyAll();
    }

    /** Returns whether acknowledgements may come from other threads. */
    private synchronized boolean await(Collection<TopicPartition> partitions) {
        long limitNanos = Math.min(longestWait.toNanos(), (patience == null ? FIRST_PATIENCE : patience).toNanos());
        long beganNanos = System.nanoTime();
        try {
            while (partitions.stream().anyMatch(open::containsKey)
                    && System.nanoTime() - beganNanos < limitNanos
                    && !isClosing.getAsBoolean()) {
                TimeUnit.MILLISECONDS.timedWait(this, 200);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        forget(partitions);
        return patience != null && !patience.isZero();
    }

    private synchronized void forget(Collection<TopicPartition> partitions) {
        partitions.forEach(open::remove);
    }

    @Override
    public void onPartitionsRevokedBeforeCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (own instanceof ConsumerAwareRebalanceListener aware) {
            aware.onPartitionsRevokedBeforeCommit(consumer, partitions);
        } else if (own != null) {
            own.onPartitionsRevoked(partitions);
        }
        if (await(partitions) && !partitions.isEmpty()) {
            takeWakeup(consumer, partitions);
        }
    }

    /** An immediate acknowledgement from another thread wakes the consumer up, which would abort the commit that follows. */
    private static void takeWakeup(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        try {
            consumer.committed(Set.copyOf(partitions));
        } catch (WakeupException _) {
            // taken
        }
    }

    @Override
    public void onPartitionsRevokedAfterCommit(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (own instanceof ConsumerAwareRebalanceListener aware) {
            aware.onPartitionsRevokedAfterCommit(consumer, partitions);
        }
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        if (own instanceof ConsumerAwareRebalanceListener aware) {
            aware.onPartitionsAssigned(consumer, partitions);
        } else if (own != null) {
            own.onPartitionsAssigned(partitions);
        }
    }

    @Override
    public void onPartitionsLost(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        forget(partitions);
        if (own instanceof ConsumerAwareRebalanceListener aware) {
            aware.onPartitionsLost(consumer, partitions);
        } else if (own != null) {
            own.onPartitionsLost(partitions);
        }
    }
}
