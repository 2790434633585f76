package io.swell;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.swell.node.Joining;
import io.swell.node.metrics.NodeMetrics;
import io.swell.node.workers.QueueWorkers;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.factory.HandlerFactories;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceFactory;
import io.swell.service.running.ServiceFormat;
import io.swell.service.running.ServiceHandlers;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Swell in an actor system, with handlers that the program creates:
 *
 * <pre>{@code
 * Swell swell = Swell.node(system)
 *         .handler("lookup", context -> new Lookup(pool))
 *         .start();
 * }</pre>
 */
public final class NodeBuilder {

    /** Has an exit code in {@code reference.conf}. */
    private record StartFailed() implements CoordinatedShutdown.Reason {}

    private static final Logger LOG = LoggerFactory.getLogger(NodeBuilder.class);

    /** A program may do other work between its first handler and {@link #start}. */
    private static final Duration START_WARNING_DELAY = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final Map<DeploymentId, RequestHandlerFactory> handlers = new LinkedHashMap<>();
    private final List<MeterRegistry> registries = new ArrayList<>();
    private volatile boolean startCalled;

    NodeBuilder(ActorSystem<?> system) {
        this.system = system;
    }

    /**
     * Registers a factory for the handlers of the deployment's replicas in this process; it overrides the configured
     * class.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public NodeBuilder handler(String deployment, RequestHandlerFactory factory) {
        if (handlers.putIfAbsent(new DeploymentId(deployment), factory) != null) {
            throw new IllegalArgumentException("a handler for " + deployment + " has already been given");
        }
        Swell.awaitStart(system, true);
        if (handlers.size() == 1) {
            system.scheduler().scheduleOnce(START_WARNING_DELAY, this::warnIfNotStarted, system.executionContext());
        }
        return this;
    }

    /**
     * Registers a service: the deployment's replicas in this process answer calls of this interface.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica
     * @throws IllegalArgumentException if the deployment already has a factory, or the interface cannot be a service
     */
    public <S> NodeBuilder service(String deployment, Class<S> service, ServiceFactory<? extends S> factory) {
        return handler(deployment, ServiceDescription.of(service).handlers(factory));
    }

    /**
     * Registers a worker: the deployment's replicas take jobs from a queue and are not called.
     *
     * @param deployment must be declared under {@code swell.deployments}
     * @param factory called once for each replica, and once if this process reads the backlog
     * @throws IllegalArgumentException if the deployment already has a factory
     */
    public NodeBuilder worker(String deployment, QueueWorker.Factory factory) {
        return handler(deployment, QueueWorkers.get(system).worker(new DeploymentId(deployment), factory));
    }

    /** A process that only runs replicas never calls {@link Swell#get}, which would report it. */
    private void warnIfNotStarted() {
        if (!startCalled) {
            LOG.warn(
                    "start() was not called, so this node runs no replicas: end Swell.node(system).handler(…) with .start()");
        }
    }

    /**
     * Registers the metrics of this process, which docs/metrics.md lists, in a registry of the program. They are removed when the
     * actor system ends.
     */
    public NodeBuilder metrics(MeterRegistry registry) {
        registries.add(registry);
        return this;
    }

    /**
     * Starts Swell. A node on a loopback address that has no seed nodes forms a cluster of its own if its configuration includes
     * {@code swell-node.conf}; others join by {@code akka.cluster.seed-nodes}, by discovery, or when the program joins them to a
     * cluster. If this fails, the process ends with exit code 1, unless {@code akka.coordinated-shutdown.exit-jvm} is off.
     *
     * @throws InvalidConfiguration if what is under {@code swell} is wrong, a handler has no deployment there, or the seed nodes
     *     have the name of another actor system
     * @throws IllegalArgumentException if a service has types that cannot be sent; names all of them
     * @throws IllegalStateException if Swell runs in this system already, the system is not a node of an Akka cluster, or Akka,
     *     Jackson or Scala have a version that cannot work
     */
    public Swell start() {
        startCalled = true;
        Swell.requireNotStarted(system);
        Swell.awaitStart(system, false);
        try {
            Config config = system.settings().config();
            Joining.requireSeedsNamed(system.name(), config);
            requireDeployments(SwellSettings.fromConfig(config));
            requireSendableServices();
            Swell swell = Swell.start(system, this::registerAll);
            Joining.loopbackNode(system);
            return swell;
        } catch (RuntimeException e) {
            endProcess();
            throw e;
        }
    }

    /**
     * Ends the actor system if the process ends with it, as with {@code swell-node.conf}. Otherwise the node would stay in the
     * cluster with Swell's roles, but without Swell, and no supervisor would restart it.
     */
    private void endProcess() {
        if (system.settings().config().getBoolean("akka.coordinated-shutdown.exit-jvm")) {
            CoordinatedShutdown.get(system).runAll(new StartFailed());
        }
    }

    /** Registers what the first replica needs. */
    private void registerAll(HandlerFactories factories) {
        handlers.forEach(factories::register);
        if (!registries.isEmpty()) {
            NodeMetrics metrics = NodeMetrics.get(system);
            registries.forEach(metrics::add);
            metrics.refreshRegularly();
        }
    }

    private void requireSendableServices() {
        for (RequestHandlerFactory factory : handlers.values()) {
            if (factory instanceof ServiceHandlers<?> service) {
                ServiceFormat.requireSendable(service.description(), system);
            }
        }
    }

    private void requireDeployments(SwellSettings settings) {
        Set<String> declared =
                settings.deployments().stream().map(it -> it.id().name()).collect(Collectors.toSet());
        List<ConfigProblem> missing = handlers.keySet().stream()
                .filter(id -> !declared.contains(id.name()))
                .map(id -> new ConfigProblem(
                        "swell.deployments." + id,
                        "must be declared, since this program has a handler for it"
                                + NearestKey.near(id.name(), declared)
                                        .map(nearest -> " (nearest: " + nearest + ")")
                                        .orElse(""),
                        "",
                        ""))
                .toList();
        if (!missing.isEmpty()) {
            throw new InvalidConfiguration(missing);
        }
    }
}
