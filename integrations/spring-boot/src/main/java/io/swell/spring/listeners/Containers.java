package io.swell.spring.listeners;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/** Stops a listener container of any kind without cutting off a job. Each library has a nested class, loaded only if it is used. */
final class Containers {

    /** In place of the containers' own timeouts, after which they interrupt jobs. */
    private static final Duration UNLIMITED = Duration.ofDays(100);

    private Containers() {}

    /** Blocks until the container's last job is acknowledged. */
    static void finish(Lifecycle container) {
        if (extendsContainerOf("org.springframework.amqp.rabbit", container)) {
            Rabbit.finish(container);
        } else if (extendsContainerOf("org.springframework.jms", container)) {
            Jms.finish(container);
        } else if (extendsContainerOf("io.awspring.cloud.sqs", container)) {
            finishSqs(container);
        } else if (container instanceof SmartLifecycle smart) {
            awaitCallback(smart); // Kafka's stop() would return after 10 s
        } else {
            container.stop();
        }
    }

    private static boolean extendsContainerOf(String library, Object container) {
        return classNames(container).anyMatch((library + ".listener.AbstractMessageListenerContainer")::equals);
    }

    /** Of the object's class and its superclasses. */
    static Stream<String> classNames(Object object) {
        return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
                .map(Class::getName);
    }

    private static void awaitCallback(SmartLifecycle container) {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        container.stop(() -> stopped.complete(null));
        stopped.join();
    }

    /** The options of a running container cannot be changed; its sources have a copy of {@code listenerShutdownTimeout}. */
    private static void finishSqs(Lifecycle container) {
        try {
            Collection<?> sources =
                    Fields.find(container, "messageSources", Collection.class).orElse(List.of());
            sources.forEach(source -> new DirectFieldAccessor(source).setPropertyValue("shutdownTimeout", UNLIMITED));
        } finally {
            container.stop();
        }
    }

    private static final class Rabbit {

        static void finish(Lifecycle any) {
            var container = (org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer) any;
            container.setShutdownTimeout(UNLIMITED.toMillis());
            container.setForceStop(false); // with it, idle consumers spin or wait for the whole timeout
            boolean neverCallsBack = container instanceof DirectMessageListenerContainer
                    && !Fields.get(container, "started", Boolean.class);
            if (neverCallsBack || container.getAcknowledgeMode().isAutoAck()) {
                container.stop(); // runs the prefetched messages, of which the broker has no copy
            } else {
                awaitCallback(container); // returns them to the queue
            }
        }
    }

    private static final class Jms {

        /** A mere stop would not wait, and would keep the prefetched messages from other nodes. */
        static void finish(Lifecycle any) {
            var container = (org.springframework.jms.listener.AbstractMessageListenerContainer) any;
            container.setAcceptMessagesWhileStopping(true); // they may be acknowledged already
            container.shutdown();
        }
    }
}
