package io.swell.node.membership;

import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PromptGossipTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    /** Akka's own ticks never come. */
    private static final String NODE = """
            akka.actor.provider = cluster
            akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
            akka.cluster { periodic-tasks-initial-delay = 1h, jmx.enabled = off }
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 1h
            """;

    private final List<ActorSystem<?>> systems = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        systems.forEach(ActorSystem::terminate);
        for (ActorSystem<?> system : systems) {
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }

    private Cluster node() {
        ActorSystem<?> system = ActorSystem.create(
                Behaviors.empty(),
                "shop",
                ConfigFactory.parseString(NODE + "akka.coordinated-shutdown.run-by-actor-system-terminate = off"));
        systems.add(system);
        PromptGossip.start(system);
        return Cluster.get(system);
    }

    @Test
    void aNodeJoinsWithoutAkkasTimers() {
        Cluster first = node();
        Cluster second = node();
        first.join(first.selfAddress());
        await().atMost(LONG).until(() -> first.selfMember().status().equals(MemberStatus.up()));

        second.join(first.selfAddress());
        await().atMost(LONG).until(() -> second.selfMember().status().equals(MemberStatus.up()));
    }
}
