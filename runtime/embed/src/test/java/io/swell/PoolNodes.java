package io.swell;

import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Classic actor systems as a program with pools has them. All of one instance join the first. */
public final class PoolNodes implements AutoCloseable {

    public static final Duration PATIENCE = Duration.ofMinutes(1);

    public interface Reaction {
        void receive(AbstractActor actor, Object message) throws Exception;
    }

    private static final class Reacting extends AbstractActor {
        private final Reaction reaction;

        Reacting(Reaction reaction) {
            this.reaction = reaction;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> reaction.receive(this, message))
                    .build();
        }
    }

    private static final String NODE = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
            akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms, seed-node-timeout = 1s }
            """;

    private final List<ActorSystem> systems = new ArrayList<>();

    /** Each restart of the actor asks for a new reaction. */
    public static Props stateful(Supplier<Reaction> reaction) {
        return Props.create(Reacting.class, () -> new Reacting(reaction.get()));
    }

    public static Props actor(Reaction reaction) {
        return stateful(() -> reaction);
    }

    public static void reply(AbstractActor actor, Object reply) {
        actor.getSender().tell(reply, actor.getSelf());
    }

    public static Object ask(ActorRef actor, Object message) {
        return Patterns.ask(actor, message, PATIENCE).toCompletableFuture().join();
    }

    public static DeploymentStatus status(ActorSystem node, String deployment) {
        return Swell.get(node).status(PATIENCE).toCompletableFuture().join().deployments().stream()
                .filter(it -> it.deployment().name().equals(deployment))
                .findFirst()
                .orElseThrow();
    }

    public ActorSystem start(String settings) {
        String seed = systems.isEmpty()
                ? ""
                : "akka.cluster.seed-nodes = [\"%s\"]\n"
                        .formatted(Cluster.get(systems.getFirst()).selfAddress());
        systems.add(
                ActorSystem.create("office", ConfigFactory.load(ConfigFactory.parseString(NODE + seed + settings))));
        return systems.getLast();
    }

    public ActorSystem startUp(String settings) {
        ActorSystem node = start(settings);
        await().atMost(PATIENCE)
                .until(() -> Cluster.get(node).selfMember().status().equals(MemberStatus.up()));
        return node;
    }

    @Override
    public void close() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join());
    }
}
