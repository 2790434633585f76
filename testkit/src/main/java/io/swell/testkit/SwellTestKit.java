package io.swell.testkit;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.event.Logging;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A cluster of one node, on free ports of the loopback address, with the deployments of the program's own configuration.
 * Closing it does not end the JVM.
 *
 * <pre>{@code
 * try (SwellTestKit kit = SwellTestKit.start(node -> node.handler("lookup", replica -> new Lookup(pages)))) {
 *     String page = kit.handle("lookup", String.class, String.class).call("swell").toCompletableFuture().join();
 * }
 * }</pre>
 */
public final class SwellTestKit implements AutoCloseable {

    private static final Config TEST = ConfigFactory.parseString(
            """
            akka {
              stdout-loglevel = ERROR
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              cluster {
                seed-nodes = []
                roles = [controller, handle, replica]
                # A single node need not wait for others.
                gossip-interval = 100ms
                leader-actions-interval = 100ms
                periodic-tasks-initial-delay = 10ms
              }
              coordinated-shutdown {
                exit-jvm = off
                run-by-actor-system-terminate = off
              }
            }
            swell {
              cluster.join-itself = true
              management.port = 0
            }
            """);

    /** In place of {@code auto}, with which it would depend on the machine how many replicas run. */
    private static final Map<String, Object> PLENTY =
            Map.of("swell.replica-host.resources.cpu", 10_000, "swell.replica-host.resources.memory", "1TiB");

    private final ActorSystem<Void> system;
    private final Swell swell;

    private SwellTestKit(Config config, Consumer<NodeBuilder> handlers) {
        this.system = ActorSystem.create(Behaviors.empty(), "swell-test", config);
        try {
            NodeBuilder node = Swell.node(system);
            handlers.accept(node);
            this.swell = node.start();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Starts a node with the {@code application.conf} of the class path. */
    public static SwellTestKit start(Consumer<NodeBuilder> handlers) {
        return start(ConfigFactory.load(), handlers);
    }

    /**
     * Starts a node with this configuration, except for its addresses, roles and seed nodes. It has room for any number of
     * replicas, unless the configuration sets {@code swell.replica-host.resources}.
     *
     * @param config need not include {@code swell-node.conf}
     * @param handlers registers handlers that are created in code
     */
    public static SwellTestKit start(Config config, Consumer<NodeBuilder> handlers) {
        return new SwellTestKit(
                withPlenty(TEST.withFallback(config.withoutPath("akka.actor.provider"))
                        .withFallback(ConfigFactory.parseResources("swell-node.conf"))
                        .withFallback(ConfigFactory.defaultReferenceUnresolved())
                        .resolve()),
                handlers);
    }

    private static Config withPlenty(Config config) {
        Config result = config;
        for (Map.Entry<String, Object> resource : PLENTY.entrySet()) {
            String path = resource.getKey();
            if (config.hasPath(path) && config.getValue(path).unwrapped().equals("auto")) {
                result = result.withValue(path, ConfigValueFactory.fromAnyRef(resource.getValue()));
            }
        }
        return result;
    }

    public ActorSystem<Void> system() {
        return system;
    }

    public Swell swell() {
        return swell;
    }

    /** As {@link Swell#handle}. */
    public <Q, A> DeploymentHandle<Q, A> handle(String deployment, Class<Q> requestType, Class<A> responseType) {
        return swell.handle(deployment, requestType, responseType);
    }

    /** As {@link Swell#client}. */
    public <S> S client(String deployment, Class<S> service) {
        return swell.client(deployment, service);
    }

    /** Stops all replicas at once. */
    @Override
    public void close() {
        // Akka's cluster still begins a coordinated shutdown, and warns of each task whose actor has already stopped.
        Adapter.toClassic(system).eventStream().setLogLevel(Logging.ErrorLevel());
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }
}
