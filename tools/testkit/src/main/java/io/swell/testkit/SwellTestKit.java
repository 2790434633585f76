package io.swell.testkit;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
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
import io.swell.node.NodeRoles;
import io.swell.node.remoting.LoneAccess;
import io.swell.node.remoting.NodeSecret;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts a real cluster of one or two nodes for a test, on free ports of the loopback address, with the deployments of the program's
 * own configuration. Requests and responses arrive as copies, encoded as between processes. Closing it does not end the JVM.
 *
 * <pre>{@code
 * try (SwellTestKit kit = SwellTestKit.start(node -> node.handler("lookup", replica -> new Lookup(pages)))) {
 *     String page = kit.handle("lookup", String.class, String.class).call("swell").toCompletableFuture().join();
 * }
 * }</pre>
 */
public final class SwellTestKit implements AutoCloseable {

    private static final Config TEST = ConfigFactory.parseString("""
            akka {
              stdout-loglevel = ERROR
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              cluster {
                seed-nodes = []
                roles = [controller, handle, replica]
                # A test that pauses, as in a debugger, loses no node.
                failure-detector.acceptable-heartbeat-pause = 1h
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
              http.port = 0
            }
            """);

    /** The first message waits until the node and a replica have started, which may take more than Akka's 3 s. */
    private static final Config PATIENT_PROBES = ConfigFactory.parseString("""
            akka.test { single-expect-default = 30s, default-timeout = 30s }
            akka.actor.testkit.typed { single-expect-default = 30s, default-timeout = 30s }
            """);

    private static final String CALLER = """
            akka.cluster { roles = [handle], seed-nodes = ["%s"], seed-node-timeout = 1s }
            swell { cluster.join-itself = false, management.enabled = false }
            """;

    /** In place of {@code auto}, with which it would depend on the machine how many replicas run. */
    private static final Map<String, Object> PLENTY =
            Map.of("swell.replica-host.resources.cpu", 10_000, "swell.replica-host.resources.memory", "1TiB");

    /** The node with the replicas comes first, and the one that the test calls from last. */
    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    private final Swell replicaNode;
    private final Swell swell;

    private SwellTestKit(Config config, Consumer<NodeBuilder> handlers, boolean hasTwoNodes) {
        try {
            NodeBuilder node = newNode(config);
            handlers.accept(node);
            this.replicaNode = node.start();
            this.swell = hasTwoNodes ? newNode(ofCaller(config)).start() : replicaNode;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private NodeBuilder newNode(Config config) {
        ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(
                config.withValue("swell.start-with-routers", ConfigValueFactory.fromAnyRef(false))));
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "swell-test",
                systems.isEmpty()
                        ? setup
                        : setup.withSetup(NodeSecret.of(systems.getFirst()).shared()));
        systems.add(system);
        PayloadFormat.get(systems.getFirst()).modules().forEach(PayloadFormat.get(system)::register);
        return Swell.node(system);
    }

    private Config ofCaller(Config config) {
        return ConfigFactory.parseString(CALLER.formatted(systems.getFirst().address()))
                .withFallback(config);
    }

    /** Starts a node with the {@code application.conf} of the class path. */
    public static SwellTestKit start(Consumer<NodeBuilder> handlers) {
        return start(ConfigFactory.load(), handlers);
    }

    /**
     * Starts a node with this configuration, except for its addresses, seed nodes and Swell's roles. It has room for any number of
     * replicas, unless the configuration sets {@code swell.replica-host.resources}.
     *
     * @param config need not include {@code swell-node.conf}
     * @param handlers registers handlers that are created in code
     */
    public static SwellTestKit start(Config config, Consumer<NodeBuilder> handlers) {
        return new SwellTestKit(forTest(config), handlers, false);
    }

    /** Starts two nodes with the {@code application.conf} of the class path. */
    public static SwellTestKit startTwoNodes(Consumer<NodeBuilder> handlers) {
        return startTwoNodes(ConfigFactory.load(), handlers);
    }

    /**
     * As {@link #start(Config, Consumer)}, but the test calls from a second node, which has none of the handlers. So a class that only
     * a handler knows fails as it would between two processes.
     */
    public static SwellTestKit startTwoNodes(Config config, Consumer<NodeBuilder> handlers) {
        return new SwellTestKit(forTest(config), handlers, true);
    }

    /**
     * The configuration for an actor system of Akka's own test kits, in which the tested code starts Swell: {@code application-test.conf} over
     * {@code application.conf}, as a cluster of one node on free ports.
     */
    public static Config config() {
        return config(ConfigFactory.parseResourcesAnySyntax("application-test"));
    }

    /** The same with these settings in place of {@code application-test.conf}. */
    public static Config config(Config ofTest) {
        return forTest(ConfigFactory.load(
                ofTest.withFallback(ConfigFactory.defaultApplication()).withFallback(PATIENT_PROBES)));
    }

    private static Config forTest(Config config) {
        return LoneAccess.close(withPlenty(JacksonParts.adapt(NodeRoles.withThoseOf(config, TEST)
                .withFallback(withCopies(config).withoutPath("akka.actor.provider"))
                .withFallback(ConfigFactory.parseResources("swell-node.conf"))
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve())));
    }

    /** A loaded configuration has the default of {@code reference.conf}, which is no choice of the test. */
    private static Config withCopies(Config config) {
        String key = "swell.values.copy-local";
        boolean isChosen = config.hasPath(key)
                && !"reference.conf".equals(config.getValue(key).origin().resource());
        return isChosen ? config : config.withValue(key, ConfigValueFactory.fromAnyRef(true));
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

    /** The system of {@link #swell}. */
    public ActorSystem<Void> system() {
        return systems.getLast();
    }

    /** The node that the test calls from. */
    public Swell swell() {
        return swell;
    }

    /** The node that runs the replicas; the same as {@link #swell} if there is only one. */
    public Swell replicaNode() {
        return replicaNode;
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
        systems.forEach(system -> Adapter.toClassic(system).eventStream().setLogLevel(Logging.ErrorLevel()));
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join());
    }
}
