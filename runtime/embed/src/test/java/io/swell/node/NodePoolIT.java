package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.health.NodeHealth;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A pool whose nodes are actor systems in this JVM. The controller's node runs no replicas. */
class NodePoolIT {

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final BlockingQueue<String> WAITING = new LinkedBlockingQueue<>();
    private static final BlockingQueue<String> DONE = new LinkedBlockingQueue<>();
    private static final BlockingQueue<CompletableFuture<String>> BEGUN = new LinkedBlockingQueue<>();

    private static final BlockingQueue<ActorSystem<Void>> STARTED = new LinkedBlockingQueue<>();

    private static final String COMMON = """
            akka.remote.artery.canonical.port = 0
            swell.cluster.private-network = true
            akka.coordinated-shutdown.exit-jvm = off
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s
            swell.replica-host.resources.cpu = 2
            swell.deployment-defaults {
              graceful-shutdown-timeout = 100ms, max-ongoing-requests = 1
              autoscaling { min-replicas = 0, look-back-period = 2s, downscale-delay = 1s }
            }
            swell.deployments { slow.autoscaling {}, filler.autoscaling {}, queue.autoscaling.backlog.drain-within = 1m }
            swell.node-pools.general {
              provider = "io.swell.node.NodePoolIT$Systems"
              resources.cpu = 2, max-nodes = 3, spare = 0, keep-empty = 1s, poll-interval = 200ms, call-timeout = 2m
            }
            """;

    /** Starts each node as an actor system. */
    public static final class Systems implements NodeProvider {

        private final Map<String, ActorSystem<Void>> nodes = new ConcurrentHashMap<>();
        private final List<String> ending = new ArrayList<>();
        private final String pool;
        private String seed = "";
        private int started;

        public Systems(NodePoolConfig pool) {
            this.pool = pool.name();
        }

        @Override
        public void attach(ActorSystem<?> system) {
            seed = system.address().toString();
        }

        @Override
        public NodeListing list() {
            nodes.values()
                    .removeIf(node ->
                            node.getWhenTerminated().toCompletableFuture().isDone());
            return new NodeListing(
                    started - ending.size(),
                    nodes.keySet().stream()
                            .map(id -> new NodeListing.Node(
                                    id, ending.contains(id) ? NodeListing.State.ENDING : NodeListing.State.RUNNING))
                            .toList());
        }

        @Override
        public void growTo(int count) {
            while (started - ending.size() < count) {
                String id = "node-" + ++started;
                nodes.put(
                        id,
                        start("akka.cluster { roles = [replica, handle], seed-nodes = [\"" + seed + "\"] }\n"
                                + "swell.replica-host { pool = " + pool + ", node-id = " + id + " }"));
                STARTED.add(Objects.requireNonNull(nodes.get(id)));
            }
        }

        @Override
        public void remove(String id) {
            if (!ending.contains(id)) {
                ending.add(id);
                Objects.requireNonNull(nodes.get(id)).terminate();
            }
        }

        @Override
        public void close() {
            nodes.values().forEach(ActorSystem::terminate);
        }
    }

    private record Slow() implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            CompletableFuture<String> answer = new CompletableFuture<>();
            BEGUN.add(answer);
            return answer;
        }
    }

    private record Jobs() implements JobQueue<String> {
        @Override
        public Backlog backlog() {
            return Backlog.of(WAITING.size());
        }

        @Override
        public List<String> take(int most) {
            List<String> jobs = new ArrayList<>();
            WAITING.drainTo(jobs, most);
            return jobs;
        }

        @Override
        public void done(String job) {
            DONE.add(job);
        }

        @Override
        public void failed(String job, Throwable cause) {}

        @Override
        public void release(String job) {}
    }

    private final ActorSystem<Void> front = start("akka.cluster.roles = [controller, handle]");
    private final Swell swell = Swell.get(front);

    private static ActorSystem<Void> start(String more) {
        Config config = NodeMain.withDefaults(ConfigFactory.parseString(COMMON + more));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM_NAME, config);
        Swell.node(system)
                .handler("slow", replica -> new Slow())
                .handler("filler", replica -> new Slow())
                .worker("queue", replica -> QueueWorker.of(new Jobs(), job -> {}))
                .start();
        return system;
    }

    @AfterEach
    void stop() throws Exception {
        STARTED.clear();
        front.terminate();
        front.getWhenTerminated().toCompletableFuture().get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    private PoolStatus await(Predicate<PoolStatus> wanted) {
        return TestProbe.create(front).awaitAssert(LONG, () -> {
            PoolStatus pool = swell.status(Duration.ofSeconds(5))
                    .toCompletableFuture()
                    .join()
                    .nodes()
                    .orElseThrow()
                    .pools()
                    .get(0);
            assertThat(pool).matches(wanted);
            return pool;
        });
    }

    private void scale(String deployment, int replicas, int thenRunning) {
        swell.orders()
                .scale(deployment, replicas, Optional.empty())
                .toCompletableFuture()
                .join();
        TestProbe.create(front)
                .awaitAssert(
                        LONG,
                        () -> assertThat(swell.status(LONG).toCompletableFuture().join().deployments().stream()
                                        .mapToInt(each -> each.running())
                                        .sum())
                                .isEqualTo(thenRunning));
    }

    private static <T> @Nullable T next(BlockingQueue<T> queue) throws InterruptedException {
        return queue.poll(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void aQueuedJobWakesThePoolWhichThenReturnsToZero() throws Exception {
        await(pool -> pool.count() == 0);

        WAITING.add("invoice");

        assertThat(next(DONE)).isEqualTo("invoice");
        // The job can be done before the provider has listed its node.
        PoolStatus after = await(pool -> pool.usage().peakNodes() > 0 && pool.count() == 0);
        assertThat(after.usage().peakNodes()).isEqualTo(1);
        assertThat(after.usage().deployments()).containsOnlyKeys("queue");
    }

    @Test
    void ofTwoHalfFullNodesOneGoesAfterItsLongCallHasEnded() throws Exception {
        await(pool -> true);
        scale("filler", 1, 1);
        scale("slow", 1, 2);
        scale("slow", 2, 3);
        var handle = swell.handle("slow", String.class, String.class);
        List<CompletionStage<String>> calls =
                List.of(handle.call("one", LONG.multipliedBy(3)), handle.call("two", LONG.multipliedBy(3)));
        List<CompletableFuture<String>> answers =
                List.of(Objects.requireNonNull(next(BEGUN)), Objects.requireNonNull(next(BEGUN)));

        swell.orders()
                .scale("filler", 0, Optional.empty())
                .toCompletableFuture()
                .join();
        // Three node-seconds of a closed node are many times the graceful-shutdown-timeout.
        double before = await(
                        pool -> pool.nodes().stream().map(NodeStatus::why).anyMatch(why -> why.contains("to finish")))
                .usage()
                .draining();
        await(pool -> pool.usage().draining() > before + 3);
        answers.forEach(answer -> answer.complete("done"));

        assertThat(calls)
                .allSatisfy(call -> assertThat(call).succeedsWithin(LONG).isEqualTo("done"));
        assertThat(await(pool -> pool.count() == 1).usage().peakNodes()).isEqualTo(2);
    }

    @Test
    void aNodeWithoutReplicasStaysOnlyForTheCallsThatEnteredBeforeItWasSealed() throws Exception {
        await(pool -> true);
        scale("slow", 1, 1);
        scale("filler", 2, 3);
        next(STARTED);
        ActorSystem<Void> second = Objects.requireNonNull(next(STARTED));
        CompletionStage<String> call =
                Swell.get(second).handle("slow", String.class, String.class).call("one", LONG.multipliedBy(3));
        CompletableFuture<String> answer = Objects.requireNonNull(next(BEGUN));
        // A node counts only calls of over a second, and does so once a second.
        double begun = await(pool -> true).usage().seconds();
        await(pool -> pool.usage().seconds() > begun + 3);

        scale("filler", 0, 1);
        double before = await(pool ->
                        pool.nodes().stream().anyMatch(node -> node.why().contains("that enter through it")))
                .usage()
                .draining();
        await(pool -> pool.usage().draining() > before + 3);
        assertThat(NodeHealth.get(second).whyNotReady()).contains("this node is empty, and its pool removes it");
        CompletionStage<String> later =
                Swell.get(second).handle("slow", String.class, String.class).call("two", LONG.multipliedBy(3));
        await(pool -> pool.usage().draining() > before + 6);
        answer.complete("done");

        assertThat(call).succeedsWithin(LONG).isEqualTo("done");
        await(pool -> CoordinatedShutdown.get(second).getShutdownReason().isPresent());
        Objects.requireNonNull(next(BEGUN)).complete("done too");
        assertThat(later).succeedsWithin(LONG).isEqualTo("done too");
        assertThat(second.getWhenTerminated()).succeedsWithin(LONG);
    }
}
