package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.node.health.NodeHealth;
import io.swell.node.shutdown.SystemEnd;
import io.swell.server.ServerLoad;
import io.swell.server.ServerLoad.Usage;
import io.swell.server.ServerRequest;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.PoolReading;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A server's deployment on a real node. The tests stand in for the adapter. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerLoadTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String NODE = "akka.remote.artery.canonical.port = 0, swell.metrics-pusher.interval = 100ms\n";

    private final AtomicBoolean hasStarted = new AtomicBoolean();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Swell swell = Swell.node(ConfigFactory.parseString(NODE + """
                    swell.deployments.shop { server = true, autoscaling { max-replicas = 1, slo.wait = 1ms } }
                    swell.deployments.plain.hosted = false
                    """))
            .metrics(meters)
            .readiness(() -> Optional.of("the application is starting").filter(why -> !hasStarted.get()))
            .start();
    private final ServerLoad load = swell.server("shop");

    @BeforeAll
    void theReplicaRunsOnlyOnceItsNodeIsReady() {
        awaitStatus(shop -> assertThat(shop.starting()).isOne());
        await().atMost(PATIENCE)
                .during(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> status().running() == 0);

        hasStarted.set(true);

        awaitStatus(shop -> assertThat(shop.running()).isOne());
    }

    @AfterAll
    void stop() {
        swell.close();
    }

    private DeploymentStatus status() {
        return swell.status(Duration.ofSeconds(1))
                .toCompletableFuture()
                .join()
                .deployments()
                .get(1);
    }

    private void awaitStatus(Consumer<DeploymentStatus> check) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> check.accept(status()));
    }

    private ServerRequest begin() {
        return load.begin(() -> "GET /books", null);
    }

    private static CompletableFuture<Boolean> turn(ServerRequest request) {
        return request.turn().toCompletableFuture();
    }

    private double counted(String name, String... tags) {
        return meters.find(name).tags(tags).counters().stream()
                .mapToDouble(counter -> counter.count())
                .sum();
    }

    private CompletableFuture<Long> apply(String keys) {
        return swell.deployments()
                .apply("shop", ConfigFactory.parseString(keys))
                .toCompletableFuture();
    }

    @Test
    void requestsAreLoadAndStreamsAreNot() {
        double failed = counted("swell.requests", "outcome", "handler_failed");
        List<ServerRequest> requests = Stream.generate(this::begin).limit(500).toList();
        assertThat(requests).allMatch(request -> turn(request).getNow(false));
        awaitStatus(shop -> assertThat(shop.ongoing()).isEqualTo(500));

        requests.stream().skip(1).forEach(ServerRequest::streams);
        awaitStatus(shop -> assertThat(shop.ongoing()).isOne());

        requests.forEach(request -> request.ended("status 500"));
        awaitStatus(shop -> assertThat(shop.ongoing()).isZero());
        assertThat(counted("swell.requests", "outcome", "handler_failed")).isEqualTo(failed + 1);
    }

    @Test
    void aWaitForAConnectionIsQueuedAndLate() {
        AtomicReference<Usage> pool = new AtomicReference<>(new Usage(1, 1, 2));
        LongConsumer waits = load.watchConnections(pool::get);
        List<ServerRequest> requests = Stream.generate(this::begin).limit(3).toList();
        awaitStatus(shop -> assertThat(List.of(shop.ongoing(), shop.queued())).containsExactly(3, 2));
        awaitStatus(shop -> {
            begin().ended(null);
            assertThat(shop.detail()).contains("on average for a database connection");
            assertThat(shop.degraded()).isTrue();
        });
        pool.set(new Usage(1, 0, 0));
        double late = counted("swell.requests.late");

        requests.get(0).enter();
        waits.accept(Duration.ofMillis(2).toNanos());
        requests.get(0).ended(null);

        assertThat(counted("swell.requests.late")).isEqualTo(late + 1);
        requests.forEach(request -> request.ended(null));
    }

    @Test
    void aWrittenLimitHoldsRequestsBackInOrderUntilItIsLifted() {
        String open = "server = true, autoscaling { max-replicas = 1, slo.wait = 1ms }";
        apply(open + ", max-ongoing-requests = 1, max-queued-requests = 2").join();
        ServerRequest first = begin();
        await().atMost(PATIENCE).until(() -> {
            ServerRequest trial = begin();
            boolean waits = !turn(trial).isDone();
            trial.ended(null);
            return waits;
        });

        ServerRequest second = begin();
        ServerRequest third = begin();
        assertThat(turn(begin())).isCompletedWithValue(false);
        first.ended(null);
        assertThat(turn(second)).isCompletedWithValue(true);
        assertThat(turn(third)).isNotDone();

        apply(open).join();
        assertThat(turn(third)).succeedsWithin(PATIENCE).isEqualTo(true);
        second.ended(null);
        third.ended(null);
    }

    @Test
    void whatCannotWorkIsRefusedWithTheReason() {
        assertThatThrownBy(swell.orders().scale("shop", 0, Optional.empty()).toCompletableFuture()::join)
                .hasMessageContaining("a server needs a node to notice a request");
        assertThatThrownBy(apply("replicas = 2")::join).hasMessageContaining("server must stay true");
        assertThatThrownBy(() -> swell.server("plain")).hasMessageContaining("must be declared with server = true");
        try (var handle = swell.handle("shop", String.class, String.class)) {
            assertThatThrownBy(handle.call("tea").toCompletableFuture()::join).hasMessageContaining("cannot be called");
        }
        ChangeAnswer canary = AskPattern.<ControllerCommand, ChangeAnswer>ask(
                        swell.controller(),
                        replyTo -> new ChangeDeployment(
                                new DeploymentId("shop"),
                                "{\"server\":true,\"max-ongoing-requests\":9}",
                                ChangeDeployment.ANY,
                                false,
                                0.1,
                                60_000,
                                replyTo),
                        PATIENCE,
                        swell.system().scheduler())
                .toCompletableFuture()
                .join();
        assertThat(canary.objection()).contains("a server can have no canary");
    }

    @Test
    void aServerThatSwellOnlyWatchesIsReadyWhateverBecomesOfItsNode() {
        try (Swell alone = Swell.node(ConfigFactory.parseString(
                        NODE + "swell { cluster.join-itself = false, deployments.shop.server = true }"))
                .start()) {
            ServerRequest request = alone.server("shop").begin(() -> "GET", null);

            assertThat(alone.condition().whyNotReady()).isEmpty();
            assertThat(turn(request)).isCompletedWithValue(true);

            NodeHealth health = NodeHealth.get(alone.currentSystem());
            assertThat(health.whyNotReady()).isEmpty();
            health.addServerConditions(() -> Optional.of("deadlocked"), () -> Optional.of("stuck"));
            assertThat(health.probeReady().toCompletableFuture().join()).contains("stuck");
            SystemEnd.terminate(alone.currentSystem());

            assertThat(alone.condition()).isEqualTo(new NodeCondition(Optional.empty(), Optional.empty()));
            assertThat(turn(alone.server("shop").begin(() -> "GET", null))).isCompletedWithValue(true);
        }
    }

    @Test
    void aRouteThatKeepsGettingSlowerIsUnexplainedInStatusAndMetrics() {
        AtomicLong millis = new AtomicLong();

        awaitStatus(shop -> {
            for (int i = 0; i < 20; i++) {
                load.begin(() -> "GET /pay", null).ended(null);
            }
            ServerRequest slow = load.begin(() -> "GET /pay", null);
            LockSupport.parkNanos(Duration.ofMillis(millis.addAndGet(20)).toNanos());
            slow.ended(null);
            assertThat(shop.lateness().orElseThrow().sentence()).contains("no known wait explains it: GET /pay takes");
        });

        assertThat(counted("swell.requests.unexplained")).isPositive();
    }

    @Test
    void aNodeWithoutACpuLimitReportsItsShareOfTheProcessors() {
        Queue<PoolReading> readings = new ConcurrentLinkedQueue<>();
        ActorRef<PoolReading> listener = swell.currentSystem()
                .systemActorOf(
                        Behaviors.receiveMessage(reading -> {
                            readings.add(reading);
                            return Behaviors.same();
                        }),
                        "pool-readings",
                        Props.empty());
        swell.currentSystem().eventStream().tell(new EventStream.Subscribe<>(PoolReading.class, listener));

        await().atMost(PATIENCE).untilAsserted(() -> {
            ServerRequest request = load.begin(() -> "GET /compute", null);
            request.enter();
            var _ = BigInteger.TEN.pow(300_000);
            request.ended(null);
            assertThat(readings).anyMatch(reading -> reading.cpu() > 0);
        });
    }
}
