package io.swell.node.metrics;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.swell.controller.LocalController;
import io.swell.controller.status.ClusterMetrics;
import io.swell.controller.status.ClusterMetrics.GetMetrics;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.handle.statistics.CallEvent;
import io.swell.node.Joining;
import io.swell.replica.host.ReplicaListener;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.removal.RemovedDeployments;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of one process, in all added registries: those of the program, and that of the endpoint. Without a
 * registry, requests are not counted.
 */
public final class NodeMetrics implements Extension {

    private static final ExtensionId<NodeMetrics> ID = new ExtensionId<>() {
        @Override
        public NodeMetrics createExtension(ActorSystem<?> system) {
            return LastingNode.get(system)
                    .keep(
                            NodeMetrics.class,
                            () -> new NodeMetrics(system.settings().config()))
                    .startIn(system);
        }
    };

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

    private static final Duration REFRESHED_EVERY = Duration.ofSeconds(10);

    /** Longer than a week, so that deployments with weekly load keep their metrics. */
    private static final Duration UNUSED = Duration.ofDays(8);

    /** Below the 10 s after which Prometheus gives up, so that a controller that lags is still seen. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(8);

    /** A scrape waits for it, so a controller that has died must cost little. */
    private static final Duration REMOVALS_LIMIT = Duration.ofSeconds(1);

    /** Prometheus regards a series as stale after this time, so no useful scrapes are further apart. */
    private static final Duration LONGEST_SCRAPE_INTERVAL = Duration.ofMinutes(5);

    private final CompositeMeterRegistry registries = new CompositeMeterRegistry();
    private final Set<String> servers = ConcurrentHashMap.newKeySet();
    private final RequestMeters requests;
    private final ReplicaMeters replicas;
    private final ClusterMeters cluster = new ClusterMeters(registries, servers::contains);

    /** Passes on the meters that end with one actor system. All others go on counting when the node rejoins. */
    private final CompositeMeterRegistry ofSystem = new CompositeMeterRegistry().add(registries);

    /** The same for those that end when the first system starts. */
    private final CompositeMeterRegistry withoutSystem = new CompositeMeterRegistry().add(registries);

    /** Null until the node starts. */
    private volatile @Nullable ActorSystem<?> current;

    private volatile boolean refreshesRegularly;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private volatile boolean isCounting;
    private volatile long refreshExpectedUntilNanos = System.nanoTime();

    /** Deployments that did not exist at the last refresh. */
    private Set<DeploymentId> removedBefore = Set.of();

    private NodeMetrics(Config node) {
        this.requests = new RequestMeters(registries, Buckets.of(node), servers::contains);
        this.replicas = new ReplicaMeters(registries, Buckets.of(node), System::nanoTime);
    }

    /** Metrics that only count requests, until a {@link LastingNode} keeps them. */
    public static NodeMetrics beforeStart(Config node, List<MeterRegistry> registries) {
        NodeMetrics metrics = new NodeMetrics(node);
        registries.forEach(metrics.registries::add);
        metrics.isCounting = !registries.isEmpty();
        return metrics;
    }

    /** The servers among these get no series for what only happens to calls. */
    public void declare(List<DeploymentConfig> deployments) {
        deployments.stream()
                .filter(DeploymentConfig::isServer)
                .forEach(server -> servers.add(server.id().name()));
    }

    /** For a node that does not start: the gauges that the board and the alert for late requests need. */
    public void measureAlone(List<DeploymentConfig> deployments) {
        count(() -> showNode(withoutSystem, true));
        deployments.stream()
                .filter(each -> each.autoscaling().sloWait().isPresent())
                .forEach(each -> count(() -> Gauge.builder(
                                ClusterMeters.LATE_ALLOWED.name(),
                                each.autoscaling().slo()::violations)
                        .description(ClusterMeters.LATE_ALLOWED.description())
                        .tag("deployment", each.id().name())
                        .register(withoutSystem)));
    }

    private ActorSystem<?> system() {
        return Objects.requireNonNull(current, "the node has not started");
    }

    private NodeMetrics startIn(ActorSystem<?> next) {
        if (current == null) {
            withoutSystem.clear();
            LastingNode.get(next).ended().thenRun(this::clear);
        }
        current = next;
        count(replicas::allEnded);
        RemovedDeployments.get(next).onRemoved(this::forgetUnlessScraped);
        if (refreshesRegularly) {
            refreshRegularly();
        }
        next.scheduler().scheduleWithFixedDelay(UNUSED, UNUSED, this::forgetUnused, DefaultThreads.context(next));

        CoordinatedShutdown.get(next)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "swell-metrics", () -> {
                    ofSystem.clear();
                    cluster.hide();
                    if (!LastingNode.get(next).replaces(next)) {
                        clear();
                    }
                    return CompletableFuture.completedFuture(Done.getInstance());
                });
        return this;
    }

    /** A program's registry may outlive the node, and must not keep its last values. */
    public void clear() {
        isCounting = false;
        withoutSystem.clear();
        registries.clear();
    }

    /** The metrics of this system. They can be used before Swell starts in it. */
    public static NodeMetrics get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Adds a registry. Metrics of the controller are as of the last {@link #refresh}. */
    public void add(MeterRegistry registry) {
        if (!registries.getRegistries().contains(registry)) { // Micrometer would warn
            registries.add(registry);
        }
        isCounting = true;
        count(() -> showNode(registries, isStandalone(system().settings().config())));
        count(() -> Gauge.builder(
                        "swell.controller.absent",
                        () -> ControllerAbsence.get(system()).length().toSeconds())
                .baseUnit("seconds")
                .description("For how long no controller has answered this node; 0 while one does.")
                .register(registries));
    }

    private static void showNode(MeterRegistry registry, boolean isStandalone) {
        Gauge.builder("swell.up", () -> 1)
                .description("1 on every node, so that a cluster without a controller is seen.")
                .register(registry);
        Gauge.builder("swell.standalone", () -> isStandalone ? 1 : 0)
                .description("1 on a node that only measures its own servers, and joins no other node.")
                .register(registry);
    }

    private static boolean isStandalone(Config node) {
        return ServerDeployments.onlyWatches(node) && Joining.isToJoinItself(node);
    }

    /** Adds the meters of another module to all registries, present and later ones, until this actor system ends. */
    public void bind(MeterBinder meters) {
        count(() -> meters.bindTo(ofSystem));
    }

    /** Refreshes regularly, for registries that can be read at any time. */
    public void refreshRegularly() {
        refreshesRegularly = true;
        system().scheduler()
                .scheduleWithFixedDelay(
                        REFRESHED_EVERY, REFRESHED_EVERY, this::refresh, DefaultThreads.context(system()));
    }

    /** Updates the controller's metrics, and ends those of removed deployments. */
    public CompletionStage<Done> refresh() {
        refreshExpectedUntilNanos = System.nanoTime() + LONGEST_SCRAPE_INTERVAL.toNanos();
        List<DeploymentId> counted = Stream.concat(requests.deployments().stream(), replicas.deployments().stream())
                .distinct()
                .toList();
        return RemovedDeployments.get(system())
                .among(counted, REMOVALS_LIMIT)
                .thenAccept(removed -> count(() -> forget(removed)))
                .thenRunAsync(() -> count(requests::complete), DefaultThreads.context(system()))
                .thenCombine(refreshController(), (forgotten, done) -> done);
    }

    /** Keeps the metrics for one more refresh, so that their last values are scraped. */
    private synchronized void forget(Set<DeploymentId> removed) {
        removed.stream().filter(removedBefore::contains).forEach(this::forget);
        removedBefore = removed;
    }

    private void forget(DeploymentId removed) {
        if (!replicas.hasReplicas(removed)) {
            requests.forget(removed);
            replicas.forget(removed);
        }
    }

    /** If the expected scrape never comes, a later check finds the deployment again. */
    private void forgetUnlessScraped(DeploymentId removed) {
        if (System.nanoTime() - refreshExpectedUntilNanos >= 0) {
            count(() -> forget(removed));
        } else if (requests.has(removed) || replicas.has(removed)) {
            RemovedDeployments.get(system()).unused(removed);
        }
    }

    /**
     * Updates the controller's metrics. They are hidden if it does not run in this process, or does not answer in
     * time.
     */
    private CompletionStage<Done> refreshController() {
        return LocalController.get(system())
                .running()
                .map(controller -> AskPattern.<ControllerCommand, ClusterMetrics>ask(
                        controller, GetMetrics::new, ANSWER_LIMIT, system().scheduler()))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("it runs elsewhere")))
                .thenApplyAsync(ClusterMetrics::planned, DefaultThreads.context(system()))
                .handle((metrics, absence) -> {
                    if (metrics == null) {
                        cluster.hide();
                    } else {
                        cluster.show(metrics);
                    }
                    return Done.getInstance();
                });
    }

    private void forgetUnused() {
        requests.forgetUnused();
        replicas.forgetUnused();
    }

    /** A caller of this process has been answered. */
    public void answered(AnsweredRequest request) {
        if (isCounting) {
            count(() -> requests.answered(request));
        }
    }

    /** A request of this process was retried, hedged or refused. */
    public void happened(DeploymentId deployment, CallEvent event) {
        if (isCounting) {
            count(() -> requests.happened(deployment, event));
        }
    }

    /** A listener that counts the replicas of this process and their requests. */
    public ReplicaListener replicas() {
        return new ReplicaListener() {
            @Override
            public void served(DeploymentId deployment, long nanos) {
                if (isCounting) {
                    count(() -> replicas.served(deployment, nanos));
                }
            }

            @Override
            public void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
                count(() -> replicas.changed(replica, phase));
            }
        };
    }

    /** Catches failures of a program's registry, which must not affect requests and replicas. */
    private void count(Runnable counting) {
        try {
            counting.run();
        } catch (RuntimeException | LinkageError failure) {
            if (!hasFailed.getAndSet(true)) {
                LOG.warn(
                        "A metrics registry failed, so metrics are incomplete. Later failures are not logged.",
                        failure);
            }
        }
    }
}
