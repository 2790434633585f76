package io.swell.spring.listeners;

import com.rabbitmq.client.Channel;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.aop.framework.ProxyFactory;

/**
 * Finds messages that a listener with manual acknowledgements still holds after its method has returned. They are neither backlog nor
 * running jobs, and return to the queue if their container stops. Thread-safe.
 */
final class RabbitAcknowledgements implements MethodInterceptor {

    private static final Set<String> SETTLING = Set.of("basicAck", "basicNack", "basicReject");

    /** The channel that the listener gets, with the delivery tags that are not settled. */
    private record Watched(Channel channel, NavigableSet<Long> open) {}

    private final Map<Channel, Watched> channels = new ConcurrentHashMap<>();

    boolean areDue() {
        channels.keySet().removeIf(channel -> !channel.isOpen());
        return channels.values().stream().anyMatch(watched -> !watched.open().isEmpty());
    }

    /** An advice for {@code invokeListener(channel, messageOrBatch)}. */
    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        Watched watched = channels.computeIfAbsent((Channel) arguments[0], RabbitAcknowledgements::watch);
        arguments[0] = watched.channel();
        Collection<?> messages = arguments[1] instanceof Collection<?> batch ? batch : List.of(arguments[1]);
        List<Long> tags = messages.stream()
                .map(message -> ((Message) message).getMessageProperties().getDeliveryTag())
                .toList();
        watched.open().addAll(tags);
        try {
            return call.proceed();
        } catch (Throwable e) {
            tags.forEach(watched.open()::remove); // the container may reject them, on the channel itself
            throw e;
        }
    }

    private static Watched watch(Channel channel) {
        NavigableSet<Long> open = new ConcurrentSkipListSet<>();
        ProxyFactory proxy = new ProxyFactory(channel);
        proxy.addAdvice((MethodInterceptor) call -> {
            String name = call.getMethod().getName();
            if (SETTLING.contains(name)) {
                long tag = (Long) call.getArguments()[0];
                if (!name.equals("basicReject") && (Boolean) call.getArguments()[1]) {
                    (tag == 0 ? open : open.headSet(tag, true)).clear();
                }
                open.remove(tag);
            }
            return call.proceed();
        });
        return new Watched((Channel) proxy.getProxy(), open);
    }
}
