package io.swell.spring.listeners;

import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.listeners.BrokerAdapter.PrefetchSetting;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/** Runs one container of a listener for each replica, and warns of settings that defeat its scaling. Thread-safe. */
final class ScaledListener implements QueueConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(ScaledListener.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration DEFAULT_DRAIN_WITHIN = Duration.ofMinutes(1);

    private record Started(BrokerAdapter broker, Prefetch prefetch, DeploymentConfig config) {}

    private final ListenerMethod method;

    /** The node may start replicas before Spring has created the listener. */
    private final CompletableFuture<Started> started = new CompletableFuture<>();

    private final AtomicBoolean hasWarnedOfHiding = new AtomicBoolean();
    private final AtomicBoolean hasWarnedOfRepeats = new AtomicBoolean();

    ScaledListener(ListenerMethod method) {
        this.method = method;
    }

    ListenerMethod method() {
        return method;
    }

    private String name() {
        return ListenerMethod.nameOf(method.method());
    }

    void start(BrokerAdapter broker, DeploymentConfig config) {
        ListenerMethod.require(!config.measuresSlots(), name() + ": " + ListenerMethod.NEEDS_A_NUMBER);
        PrefetchSetting setting = broker.prefetch();
        LOG.info(
                "{} is the deployment {}: it has {} to {} replicas, each a container with a concurrency of {}. Swell lifts the containers' shutdown timeout, and {}.",
                name(),
                method.deployment(),
                config.autoscaling().minReplicas(),
                config.autoscaling().maxReplicas(),
                config.maxOngoingRequests(),
                setting.isFixed()
                        ? "leaves " + setting.name() + " as it is"
                        : "sets " + setting.name() + " to 1, or up to " + setting.value() + " if jobs are short");
        if (broker.concurrency() != config.maxOngoingRequests()) {
            LOG.info(
                    "{}: max-ongoing-requests takes precedence over the listener's concurrency of {}.",
                    name(),
                    broker.concurrency());
        }
        warnOfRepeats(setting, config.gracefulShutdownTimeout());
        started.complete(new Started(broker, new Prefetch(setting), config));
    }

    /** Does nothing if it has started. */
    void neverStart(String why) {
        started.completeExceptionally(new IllegalStateException(why));
    }

    @Override
    public void consume(Deliveries deliveries) throws Exception {
        Started listener = started.get();
        int prefetch = listener.prefetch().choose();
        SmartLifecycle container;
        synchronized (this) {
            container = listener.broker().newContainer(new Timed(deliveries, listener.prefetch()), prefetch);
        }
        try {
            if (!container.isAutoStartup()) {
                throw new IllegalStateException("auto-startup is off for " + name());
            }
            container.start();
            while (!deliveries.awaitDrain(CHECK_INTERVAL) && listener.prefetch().choose() == prefetch) {
                if (!container.isRunning()) {
                    throw new IllegalStateException("the container of " + name() + " has stopped; its log says why");
                }
                warnOfHiding(listener, prefetch);
                warnOfRepeats(listener.broker().prefetch(), listener.prefetch().held());
            }
        } finally {
            Containers.finish(container);
            if (container instanceof DisposableBean disposable) {
                disposable.destroy();
            }
        }
    }

    private void warnOfHiding(Started listener, int prefetch) {
        Duration drainWithin =
                listener.config().autoscaling().backlog().drainWithin().orElse(DEFAULT_DRAIN_WITHIN);
        Duration held = listener.prefetch().held();
        PrefetchSetting setting = listener.broker().prefetch();
        if (setting.isFixed()
                && prefetch > 1
                && held.compareTo(drainWithin) > 0
                && !hasWarnedOfHiding.getAndSet(true)) {
            LOG.warn(
                    "{}: with {} = {}, a consumer hides up to {} s of work from other replicas, but drain-within is {} s. Lower that setting. deployment={}",
                    name(),
                    setting.name(),
                    prefetch,
                    held.toSeconds(),
                    drainWithin.toSeconds(),
                    method.deployment());
        }
    }

    private void warnOfRepeats(PrefetchSetting setting, Duration held) {
        setting.timeout()
                .filter(timeout -> held.compareTo(timeout.value()) > 0 && !hasWarnedOfRepeats.getAndSet(true))
                .ifPresent(timeout -> LOG.warn(
                        "{}: jobs may run twice, since a consumer may hold a message for {} s, but {} is {} s. Raise that timeout, or lower {}. deployment={}",
                        name(),
                        held.toSeconds(),
                        timeout.name(),
                        timeout.value().toSeconds(),
                        setting.name(),
                        method.deployment()));
    }

    @Override
    public Backlog backlog() throws Exception {
        Started listener = started.get();
        return listener.broker().backlog(listener.config().maxOngoingRequests());
    }

    @Override
    public void closeBacklog() {
        started.minimalCompletionStage()
                .thenAccept(listener -> listener.broker().closeBacklog());
    }

    /** Tells the prefetch how long each job took. */
    private record Timed(Deliveries replica, Prefetch prefetch) implements Deliveries {

        @Override
        public <T extends @Nullable Object> T run(int messages, Callable<T> job) throws Exception {
            long beganNanos = System.nanoTime();
            T result = replica.run(messages, job);
            prefetch.ended(messages, System.nanoTime() - beganNanos); // a quick failure says nothing about jobs
            return result;
        }

        @Override
        public int slots() {
            return replica.slots();
        }

        @Override
        public boolean awaitDrain(Duration limit) throws InterruptedException {
            return replica.awaitDrain(limit);
        }

        @Override
        public void failed(Throwable cause) {
            replica.failed(cause);
        }

        @Override
        public void recovered() {
            replica.recovered();
        }
    }
}
