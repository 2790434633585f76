package io.swell.spring.listeners;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.listeners.BrokerAdapter.PrefetchSetting;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One listener as a worker. It reports the listener's state, and warns of settings that defeat its scaling. Thread-safe. */
final class ScaledListener implements QueueConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(ScaledListener.class);
    private static final Duration DEFAULT_DRAIN_WITHIN = Duration.ofMinutes(1);

    /** @param hasPools whether nodes may be launched for replicas */
    record Started(BrokerAdapter broker, Prefetch prefetch, DeploymentConfig config, boolean hasPools) {

        /** For how long jobs are meant to wait at most. */
        Duration goal() {
            AutoscalingConfig scaling = config.autoscaling();
            return scaling.sloWait().or(scaling.backlog()::drainWithin).orElse(DEFAULT_DRAIN_WITHIN);
        }
    }

    private final AnnotatedListener annotated;
    private final ReplicaContainers containers = new ReplicaContainers();

    /** The node may start replicas before Spring has created the listener. */
    private final CompletableFuture<Started> started = new CompletableFuture<>();

    private final AtomicInteger replicas = new AtomicInteger();
    private final AtomicInteger knownConcurrency = new AtomicInteger();
    private final AtomicBoolean hasWarnedOfHiding = new AtomicBoolean();
    private final AtomicBoolean hasWarnedOfRepeats = new AtomicBoolean();

    ScaledListener(AnnotatedListener annotated) {
        this.annotated = annotated;
    }

    AnnotatedListener annotated() {
        return annotated;
    }

    ReplicaContainers containers() {
        return containers;
    }

    void start(BrokerAdapter broker, DeploymentConfig config, boolean hasPools) {
        AnnotatedListener.require(!config.measuresSlots(), annotated.name() + ": " + AnnotatedListener.NEEDS_A_NUMBER);
        PrefetchSetting setting = needsMessagesInQueue(config.autoscaling())
                ? broker.prefetch()
                : broker.prefetch().fixed();
        LOG.info(
                "{} is the deployment {}: {}. Swell lifts the containers' shutdown timeout, and {}.",
                annotated.name(),
                annotated.deployment(),
                size(config),
                setting.isFixed()
                        ? "leaves " + setting.name() + " as it is"
                        : "sets " + setting.name() + " to 1, or up to " + setting.value()
                                + " if jobs are short or keep failing");
        Optional<Duration> longestHold = config.autoscaling().sloWait().filter(goal -> broker.hidesHeldMessages());
        Started listener = new Started(broker, new Prefetch(setting, longestHold), config, hasPools);
        knownConcurrency.set(config.maxOngoingRequests());
        noteConcurrency(listener);
        warnOfRepeats(setting, config.gracefulShutdownTimeout());
        started.complete(listener);
    }

    /** Messages that a consumer holds reach no other replica, and may be overtaken. */
    private static boolean needsMessagesInQueue(AutoscalingConfig scaling) {
        return scaling.maxReplicas() > 1 || scaling.sloWait().isPresent();
    }

    private String size(DeploymentConfig config) {
        AutoscalingConfig scaling = config.autoscaling();
        String container = "a container with a concurrency of " + config.maxOngoingRequests();
        if (scaling.minReplicas() != scaling.maxReplicas()) {
            return "it has " + scaling.minReplicas() + " to " + scaling.maxReplicas() + " replicas, each " + container;
        }
        return "it has "
                + (scaling.maxReplicas() == 1
                        ? "1 replica in the cluster, "
                        : scaling.maxReplicas() + " replicas, each ")
                + container + ", and does not scale; set a range in swell.deployments." + annotated.deployment()
                + ".autoscaling";
    }

    /** Does nothing if it has started. */
    void neverStart(String why) {
        started.completeExceptionally(new IllegalStateException(why));
    }

    private Optional<Started> ifStarted() {
        return started.isCompletedExceptionally() || !started.isDone() ? Optional.empty() : Optional.of(started.join());
    }

    @Override
    public void consume(Deliveries deliveries) throws Exception {
        Started listener = started.get();
        replicas.incrementAndGet();
        try {
            new ListenerReplica(listener, containers, deliveries).consume(() -> {
                noteConcurrency(listener);
                warnOfHiding(listener);
                warnOfRepeats(listener.prefetch().setting(), listener.prefetch().held());
            });
        } finally {
            replicas.decrementAndGet();
        }
    }

    @Override
    public boolean isStopped() {
        return !containers.isClosing() && ifStarted().filter(this::isStopped).isPresent();
    }

    private boolean isStopped(Started listener) {
        if (containers.wasStarted()) {
            return !containers.isStarted() || listener.broker().isPaused();
        }
        // Auto-startup is often off on controllers alone, which must not keep a pool from launching the first node.
        return !listener.broker().registered().isAutoStartup() && (replicas.get() > 0 || !listener.hasPools());
    }

    @Override
    public String needsReplica() {
        return ifStarted().map(listener -> listener.broker().needsReplica()).orElse("");
    }

    @Override
    public Fetched fetched() {
        return ifStarted().map(listener -> listener.broker().fetched(listener)).orElse(Fetched.NONE);
    }

    /** The application may also change it at run time. */
    private void noteConcurrency(Started listener) {
        int concurrency = listener.broker().concurrency();
        if (knownConcurrency.getAndSet(concurrency) != concurrency
                && concurrency != listener.config().maxOngoingRequests()) {
            LOG.info(
                    "{}: max-ongoing-requests takes precedence over the listener's concurrency of {}.",
                    annotated.name(),
                    concurrency);
        }
    }

    private void warnOfHiding(Started listener) {
        AutoscalingConfig scaling = listener.config().autoscaling();
        Duration goal = listener.goal();
        Duration held = listener.prefetch().held();
        PrefetchSetting setting = listener.prefetch().setting();
        if (needsMessagesInQueue(scaling)
                && setting.value() > 1
                && listener.prefetch().choose() == setting.value()
                && held.compareTo(goal) > 0
                && !hasWarnedOfHiding.getAndSet(true)) {
            LOG.warn(
                    "{}: with {} = {}, a consumer hides up to {} s of work from other replicas, but {} is {} s. Lower that setting. deployment={}",
                    annotated.name(),
                    setting.name(),
                    setting.value(),
                    held.toSeconds(),
                    scaling.sloWait().isPresent() ? "slo.wait" : "drain-within",
                    goal.toSeconds(),
                    annotated.deployment());
        }
    }

    private void warnOfRepeats(PrefetchSetting setting, Duration held) {
        setting.timeout()
                .filter(timeout -> held.compareTo(timeout.value()) > 0 && !hasWarnedOfRepeats.getAndSet(true))
                .ifPresent(timeout -> LOG.warn(
                        "{}: jobs may run twice, since a consumer may hold a message for {} s, but {} is {} s. Raise that timeout, or lower {}. deployment={}",
                        annotated.name(),
                        held.toSeconds(),
                        timeout.name(),
                        timeout.value().toSeconds(),
                        setting.name(),
                        annotated.deployment()));
    }

    @Override
    public Backlog backlog() throws Exception {
        Started listener = started.get();
        return listener.broker().backlog(listener.config().maxOngoingRequests());
    }

    @Override
    public void closeBacklog() {
        ifStarted().ifPresent(listener -> listener.broker().closeBacklog());
    }
}
