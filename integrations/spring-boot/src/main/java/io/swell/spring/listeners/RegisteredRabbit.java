package io.swell.spring.listeners;

import io.swell.spring.listeners.BrokerAdapter.Registered;
import java.time.Duration;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/**
 * The containers that stand for a scaled {@code @RabbitListener} in Spring's registry. Applications cast them, so each extends the class
 * of the plain listener's container, and has its settings. It runs without becoming active, so its setters create no consumers.
 */
final class RegisteredRabbit {

    private RegisteredRabbit() {}

    static AbstractMessageListenerContainer inPlaceOf(
            AbstractMessageListenerContainer plain, ReplicaContainers containers) {
        return plain instanceof SimpleMessageListenerContainer simple
                ? new Simple(simple, containers)
                : new Direct((DirectMessageListenerContainer) plain, containers);
    }

    private static final class Simple extends SimpleMessageListenerContainer implements Registered {

        private final ReplicaContainers containers;

        Simple(SimpleMessageListenerContainer plain, ReplicaContainers containers) {
            this.containers = containers;
            SpringField.copyAll(SimpleMessageListenerContainer.class, plain, this);
        }

        @Override
        public void start() {
            SpringField.RABBIT_RUNNING.set(this, true);
            containers.start();
        }

        @Override
        public void stop() {
            setNotRunning();
            containers.stopWithin(Duration.ofMillis(getShutdownTimeout()), !isForceStop());
        }

        @Override
        public void stop(Runnable callback) {
            setNotRunning();
            var _ = containers.stop().thenRun(callback);
        }

        @Override
        public void shutdown() {
            stop();
        }

        @Override
        public int getActiveConsumerCount() {
            return containers.stream(SimpleMessageListenerContainer.class)
                    .mapToInt(SimpleMessageListenerContainer::getActiveConsumerCount)
                    .sum();
        }
    }

    private static final class Direct extends DirectMessageListenerContainer implements Registered {

        private final ReplicaContainers containers;

        Direct(DirectMessageListenerContainer plain, ReplicaContainers containers) {
            this.containers = containers;
            SpringField.copyAll(DirectMessageListenerContainer.class, plain, this);
        }

        @Override
        public void start() {
            SpringField.RABBIT_RUNNING.set(this, true);
            containers.start();
        }

        @Override
        public void stop() {
            setNotRunning();
            containers.stopWithin(Duration.ofMillis(getShutdownTimeout()), !isForceStop());
        }

        @Override
        public void stop(Runnable callback) {
            setNotRunning();
            var _ = containers.stop().thenRun(callback);
        }

        @Override
        public void shutdown() {
            stop();
        }
    }
}
