package io.swell;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Two nodes: {@code near} runs the replicas, {@code far} only calls. A deployment has four threads, so that tests can exhaust them. */
public final class NearAndFar implements AutoCloseable {

    private static final String COMMON = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
            akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
            swell.replica-host.resources { cpu = 100, memory = 1TiB }
            swell.replica-host.user-code-dispatcher.thread-pool-executor.fixed-pool-size = 4
            swell.deployment-defaults.replicas = 1
            """;

    /** The settings of a node that only calls, for the address of the other node. */
    static final String JOINING = "\nakka.cluster { roles = [handle], seed-nodes = [\"%s\"], seed-node-timeout = 1s }";

    private final List<ActorSystem<?>> systems = new ArrayList<>();
    public final Swell near;
    public final Swell far;

    public NearAndFar(String settings, UnaryOperator<NodeBuilder> ofNear, UnaryOperator<NodeBuilder> ofBoth) {
        near = ofBoth.apply(ofNear.apply(node(settings))).start();
        far = ofBoth.apply(node(settings + JOINING.formatted(near.system().address())))
                .start();
    }

    private NodeBuilder node(String settings) {
        systems.add(system(settings));
        return Swell.node(systems.get(systems.size() - 1));
    }

    static ActorSystem<Void> system(String settings) {
        return ActorSystem.create(
                Behaviors.empty(), "near-and-far", ConfigFactory.load(ConfigFactory.parseString(COMMON + settings)));
    }

    public Stream<Swell> both() {
        return Stream.of(near, far);
    }

    @Override
    public void close() {
        terminate(systems);
    }

    static void terminate(List<ActorSystem<?>> systems) {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join());
    }
}
