package io.swell;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Two nodes: {@code near} runs the replicas, {@code far} only calls. A deployment has four threads, so that tests can exhaust them. */
final class NearAndFar implements AutoCloseable {

    private static final String COMMON =
            """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
            akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
            swell.replica-host.resources { cpu = 100, memory = 1TiB }
            swell.replica-host.user-code-dispatcher.thread-pool-executor.fixed-pool-size = 4
            swell.deployment-defaults.replicas = 1
            """;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    final Swell near;
    final Swell far;

    NearAndFar(String settings, UnaryOperator<NodeBuilder> ofNear, UnaryOperator<NodeBuilder> ofBoth) {
        near = ofBoth.apply(ofNear.apply(node(settings))).start();
        String joining = "\nakka.cluster { roles = [handle], seed-nodes = [\"%s\"], seed-node-timeout = 1s }";
        far = ofBoth.apply(node(settings + joining.formatted(near.system().address())))
                .start();
    }

    private NodeBuilder node(String settings) {
        systems.add(ActorSystem.create(
                Behaviors.empty(), "near-and-far", ConfigFactory.load(ConfigFactory.parseString(COMMON + settings))));
        return Swell.node(systems.get(systems.size() - 1));
    }

    Stream<Swell> both() {
        return Stream.of(near, far);
    }

    @Override
    public void close() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }
}
