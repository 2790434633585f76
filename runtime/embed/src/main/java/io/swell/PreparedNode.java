package io.swell;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.swell.node.GuestNode;
import io.swell.node.PodDefaults;
import io.swell.node.metrics.NodeMetrics;
import io.swell.node.servers.Servers;
import io.swell.server.ServerLoad;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A node whose settings are checked, and whose servers count, limit and measure their requests, but which has no actor system yet.
 * Starting that takes seconds, so a program can serve first. {@link NodeBuilder#prepare} creates it. Thread-safe.
 */
public final class PreparedNode implements AutoCloseable {

    private final NodeBuilder builder;
    private final Config config;
    private final SwellSettings settings;
    private final NodeMetrics metrics;
    private final Servers servers;
    private final AtomicBoolean isUsed = new AtomicBoolean();

    PreparedNode(NodeBuilder builder, Config config, SwellSettings settings, List<MeterRegistry> registries) {
        this.builder = builder;
        this.config = config;
        this.settings = settings;
        this.metrics = NodeMetrics.beforeStart(config, registries);
        metrics.declare(settings.deployments());
        if (!needsStart()) {
            metrics.measureAlone(settings.deployments());
        }
        this.servers =
                new Servers(config, settings, new Servers.BeforeStart(metrics::answered, builder::isProgramReady));
    }

    /** The object that {@link Swell#server(String)} returns after the start. */
    public ServerLoad server(String deployment) {
        return servers.of(new DeploymentId(deployment));
    }

    /** The object that {@link Swell#server()} returns after the start. */
    public ServerLoad server() {
        return servers.withoutDeployment();
    }

    /**
     * Whether its settings name other nodes, a cluster port, an endpoint, a recording or saved state. Otherwise a start only adds the
     * controller's metrics and log.
     */
    public boolean needsStart() {
        return !GuestNode.isUnseen(config, settings);
    }

    /**
     * Whether it should start before the program reports that it is ready. Pods that advise keep their verdict only in memory, and a
     * rollout stops the last old pod as soon as a new one is ready.
     */
    public boolean needsStartBeforeReady() {
        return PodDefaults.isAdvising(config);
    }

    /**
     * Starts the node, like {@link NodeBuilder#start}.
     *
     * @throws IllegalStateException if it was started or closed before
     */
    public Swell start() {
        return startWith(config);
    }

    /** The same with two threads for actors and timers in steps of 30 ms, for a program that runs no actors of its own. */
    public Swell startLight() {
        return startWith(GuestNode.lightened(config));
    }

    private Swell startWith(Config chosen) {
        if (isUsed.getAndSet(true)) {
            throw new IllegalStateException("this node was started or closed before; prepare a new one");
        }
        ActorSystem<?> system = NodeBuilder.createSystem(chosen);
        LastingNode node = LastingNode.get(system);
        node.keep(Servers.class, () -> servers);
        node.keep(NodeMetrics.class, () -> metrics);
        return builder.startInOwnSystem(system);
    }

    /** Stops measuring, and removes the meters. A node that has started ends with {@link Swell#close}, which does this too. */
    @Override
    public void close() {
        isUsed.set(true);
        servers.end();
        metrics.clear();
    }
}
