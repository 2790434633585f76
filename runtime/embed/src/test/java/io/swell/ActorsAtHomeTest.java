package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that joins when all of {@code max-replicas} run elsewhere, and sends messages that cannot leave it. */
class ActorsAtHomeTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    record Job(CompletableFuture<String> node) {}

    private final int seed = FreePorts.one();
    private final List<Swell> nodes = new ArrayList<>();
    private final Queue<String> starts = new ConcurrentLinkedQueue<>();

    @AfterEach
    void stop() {
        nodes.reversed().forEach(Swell::close);
    }

    @Test
    void anIdleActorGivesWaySoThatNoMessageIsLost() {
        Swell first = node("first");
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> first.orders()
                        .scale("jobs", 2, Optional.empty())
                        .toCompletableFuture()
                        .join());
        await().atMost(PATIENCE).until(() -> starts.size() == 2);
        first.orders().resume("jobs").toCompletableFuture().join();
        Swell late = node("late");
        ActorRef<Job> router = late.system().systemActorOf(late.router("jobs", Job.class), "jobs", Props.empty());

        List<Job> jobs = Stream.generate(() -> new Job(new CompletableFuture<>()))
                .limit(50)
                .toList();
        jobs.forEach(router::tell);

        assertThat(jobs)
                .allSatisfy(
                        job -> assertThat(job.node()).succeedsWithin(PATIENCE).isEqualTo("late"));
        assertThat(starts).containsExactly("first", "first", "late");
    }

    private Swell node(String name) {
        Swell node = Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                        akka.cluster.seed-nodes = ["akka://swell@127.0.0.1:%d"]
                        akka.cluster.gossip-interval = 100ms
                        swell.cluster.state-folder = null
                        swell.replica-host.resources.cpu = 100
                        swell.deployments.jobs.autoscaling { max-replicas = 2, slo.wait = 500ms }
                        """.formatted(nodes.isEmpty() ? seed : 0, seed)))
                .actor(
                        "jobs",
                        Job.class,
                        () -> Behaviors.<Job>setup(context -> {
                            starts.add(name);
                            return Behaviors.receiveMessage(job -> {
                                job.node().complete(name);
                                return Behaviors.same();
                            });
                        }))
                .start();
        nodes.add(node);
        return node;
    }
}
