package io.swell.spring.listeners;

import com.rabbitmq.client.Channel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.aop.framework.ProxyFactory;

/**
 * Tracks the messages that a listener with manual acknowledgements holds, which return to the queue when their channel closes. Before a
 * stop, it keeps new messages from the listener, so that it can finish. Thread-safe.
 */
final class RabbitAcknowledgements implements LateAcknowledgements, MethodInterceptor {

    private static final Set<String> SETTLING = Set.of("basicAck", "basicNack", "basicReject");
    private static final long CHECK_MILLIS = 100;

    /** The channel that the listener gets, with the messages that are not settled, by their delivery tags. */
    private record Watched(Channel channel, NavigableMap<Long, Delivery> open) {}

    private static final class Delivery {
        final long beganNanos = System.nanoTime();
        boolean hasReturned;
    }

    private final Map<Channel, Watched> channels = new HashMap<>();
    private final Set<Thread> running = new HashSet<>();
    private final BooleanSupplier mayLoseReturns;
    private final BooleanSupplier isStopping;
    private boolean hasReturned;
    private boolean wasLate;
    private boolean isDraining;
    private boolean isClosed;

    /**
     * How long new messages wait during a drain: twice the longest time of an acknowledgement from another thread. A listener that
     * acknowledges only in its method, such as after ten messages, needs the next messages at once.
     */
    private long patienceNanos;

    /**
     * @param mayLoseReturns whether the broker may drop a message that was kept from the listener
     * @param isStopping whether the container is stopping, with or without a drain
     */
    RabbitAcknowledgements(BooleanSupplier mayLoseReturns, BooleanSupplier isStopping) {
        this.mayLoseReturns = mayLoseReturns;
        this.isStopping = isStopping;
    }

    private Stream<Delivery> open() {
        channels.keySet().removeIf(channel -> !channel.isOpen());
        return channels.values().stream().flatMap(watched -> watched.open().values().stream());
    }

    @Override
    public synchronized boolean areDue() {
        return open().findAny().isPresent();
    }

    @Override
    public synchronized boolean prepareStop() {
        if (hasReturned && !wasLate) {
            return true;
        }
        isDraining = !mayLoseReturns.getAsBoolean();
        isClosed |= isDraining && !areDue();
        return !areDue();
    }

    /** An advice for {@code invokeListener(channel, messageOrBatch)}. A message that it keeps from the listener returns at the stop. */
    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        List<Long> tags = BrokerAdapter.messages(arguments[1], Message.class).stream()
                .map(message -> message.getMessageProperties().getDeliveryTag())
                .toList();
        Watched watched = admit((Channel) arguments[0], tags);
        if (watched == null) {
            return null;
        }
        arguments[0] = watched.channel();
        boolean hasFailed = true;
        try {
            Object result = call.proceed();
            hasFailed = false;
            return result;
        } finally {
            returned(watched, tags, hasFailed);
        }
    }

    /** Null from the first message that is kept back, since a later acknowledgement of several messages would include it. */
    private synchronized @Nullable Watched admit(Channel channel, List<Long> tags) throws InterruptedException {
        long beganNanos = System.nanoTime();
        while (isDraining && !isClosed) {
            if (!areDue() || isStopping.getAsBoolean()) {
                isClosed = true;
            } else if (open().anyMatch(each -> each.hasReturned) && System.nanoTime() - beganNanos >= patienceNanos) {
                break;
            } else {
                wait(CHECK_MILLIS);
            }
        }
        if (isClosed) {
            return null;
        }
        Watched watched = channels.computeIfAbsent(channel, this::watch);
        tags.forEach(tag -> watched.open().put(tag, new Delivery()));
        running.add(Thread.currentThread());
        return watched;
    }

    private synchronized void returned(Watched watched, List<Long> tags, boolean hasFailed) {
        running.remove(Thread.currentThread());
        hasReturned = true;
        for (Long tag : tags) {
            Delivery delivery = watched.open().get(tag);
            if (hasFailed) {
                watched.open().remove(tag); // the container may reject it, on the channel itself
            } else if (delivery != null) {
                delivery.hasReturned = true;
                wasLate = true;
            }
        }
    }

    private synchronized void settled(Map<Long, Delivery> deliveries) {
        if (!running.contains(Thread.currentThread())) {
            deliveries
                    .values()
                    .forEach(
                            each -> patienceNanos = Math.max(patienceNanos, 2 * (System.nanoTime() - each.beganNanos)));
        }
        deliveries.clear();
        notifyAll();
    }

    private Watched watch(Channel channel) {
        NavigableMap<Long, Delivery> open = new TreeMap<>();
        ProxyFactory proxy = new ProxyFactory(channel);
        proxy.addAdvice((MethodInterceptor) call -> {
            String name = call.getMethod().getName();
            Object result = call.proceed();
            if (SETTLING.contains(name)) {
                long tag = (Long) call.getArguments()[0];
                if (!name.equals("basicReject") && (Boolean) call.getArguments()[1]) {
                    settled(tag == 0 ? open : open.headMap(tag, true));
                } else {
                    settled(open.subMap(tag, true, tag, true));
                }
            }
            return result;
        });
        return new Watched((Channel) proxy.getProxy(), open);
    }
}
