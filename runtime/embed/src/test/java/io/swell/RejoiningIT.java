package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.node.membership.SwellDowningProvider;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RejoiningIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    public record Price(String item, int cents) {}

    public interface Prices {
        CompletionStage<Price> of(String item);

        Stream<String> items();
    }

    private static final class FixedPrices implements Prices {
        @Override
        public CompletionStage<Price> of(String item) {
            return CompletableFuture.completedFuture(new Price(item, 7));
        }

        @Override
        public Stream<String> items() {
            return Stream.of("tea", "rye");
        }
    }

    public interface Items {
        Flow.Publisher<String> items();
    }

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Done> oldSystemMayEnd = new CompletableFuture<>();
    private final Swell swell = Swell.node(ConfigFactory.parseString("""
                    akka.remote.artery.canonical.port = 0
                    akka.coordinated-shutdown { exit-jvm = off, phases.before-actor-system-terminate.timeout = 2m }
                    akka.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
                    swell.values.copy-local = true
                    swell.replica-host.resources.cpu = 100
                    swell.deployments { prices {}, blocking.max-ongoing-requests = 1 }
                    """))
            .service("prices", Prices.class, replica -> new FixedPrices())
            .handler("blocking", replica -> (RequestHandler<String, String>) (request, context) -> block(request))
            .metrics(meters)
            .start();
    private final Prices prices = swell.client("prices", Prices.class);

    private CompletionStage<String> block(String request) {
        begun.add(request);
        try {
            new CountDownLatch(request.equals("for ever") ? 1 : 0).await();
            return CompletableFuture.completedFuture(request);
        } catch (InterruptedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @AfterEach
    void stop() {
        oldSystemMayEnd.complete(Done.getInstance());
        swell.close();
    }

    /** Returns while the node is between two systems. */
    private ActorSystem<?> remove() {
        assertThat(prices.of("tea")).succeedsWithin(PATIENCE);
        ActorSystem<?> old = swell.currentSystem();
        CompletableFuture<Boolean> ends = new CompletableFuture<>();
        CoordinatedShutdown.get(old).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "test", () -> {
            ends.complete(true);
            return oldSystemMayEnd;
        });
        Cluster.get(old).down(Cluster.get(old).selfAddress());
        assertThat(ends).succeedsWithin(PATIENCE);
        return old;
    }

    @Test
    void whatTheProgramHoldsWorksInTheNextSystem() {
        JsonClient json = swell.jsonClient("prices");
        ScalingOrders orders = swell.orders();
        Items items = swell.client("prices", Items.class);
        ActorSystem<?> old = remove();

        CompletionStage<Price> call = prices.of("rye");
        CompletionStage<Price> ofNewClient =
                swell.client("prices", Prices.class).of("oat");
        CompletionStage<Integer> order = orders.scale("prices", 2, Optional.empty());
        Stream<String> stream = Clients.read(items.items());
        assertThat(swell.condition()).isEqualTo(new NodeCondition(Optional.empty(), Optional.empty()));
        oldSystemMayEnd.complete(Done.getInstance());

        assertThat(call).succeedsWithin(PATIENCE).isEqualTo(new Price("rye", 7));
        assertThat(ofNewClient).succeedsWithin(PATIENCE).isEqualTo(new Price("oat", 7));
        assertThat(order).succeedsWithin(PATIENCE).isEqualTo(2);
        assertThat(stream).containsExactly("tea", "rye");
        assertThat(json.call(CallOptions.defaults(), "of", "\"fig\""))
                .succeedsWithin(PATIENCE)
                .asString()
                .contains("fig");
        assertThat(swell.currentSystem()).isNotSameAs(old);
        assertThat(Swell.get(swell.currentSystem())).isSameAs(swell);
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(meters.get("swell.requests")
                            .tags("deployment", "prices", "outcome", "completed")
                            .counter()
                            .count())
                    .isEqualTo(5);
            assertThat(meters.get("swell.replicas").tags("deployment", "prices").gauges().stream()
                            .mapToDouble(gauge -> gauge.value())
                            .sum())
                    .isEqualTo(2);
        });
    }

    @Test
    void aRunningCallFailsAndOnlyCallsThatStillWaitAreSentAgain() {
        var handle = swell.handle("blocking", String.class, String.class);
        CompletionStage<String> running = handle.call("for ever");
        await().atMost(PATIENCE).until(() -> !begun.isEmpty());
        CompletionStage<String> queued = handle.call("queued");
        remove();

        handle.call("cancelled").toCompletableFuture().cancel(false);
        assertThat(handle.call(CallOptions.defaults().withTimeout(Duration.ofMillis(1)), "impatient"))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("did not rejoin");
        oldSystemMayEnd.complete(Done.getInstance());

        assertThat(running).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(RequestFailure.class);
        assertThat(queued).succeedsWithin(PATIENCE);
        assertThat(handle.call("last")).succeedsWithin(PATIENCE);
        assertThat(begun).containsExactly("for ever", "queued", "last");
    }

    @Test
    void aNodeThatIsToldToEndBetweenTwoSystemsStartsNoOther() {
        ActorSystem<?> old = remove();
        CompletionStage<Price> call = prices.of("rye");

        CompletionStage<Done> left = swell.leave(PATIENCE);
        oldSystemMayEnd.complete(Done.getInstance());

        assertThat(left).succeedsWithin(PATIENCE);
        assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(RequestFailure.class);
        assertThat(swell.currentSystem().classicSystem()).isSameAs(old.classicSystem());
        await().atMost(PATIENCE).until(() -> meters.getMeters().isEmpty());
    }

    @Test
    void aNodeWithASingletonDoesNotRejoin() {
        ClusterSingleton.get(swell.currentSystem()).init(SingletonActor.of(Behaviors.empty(), "ledger"));
        await().atMost(PATIENCE)
                .until(() ->
                        SwellDowningProvider.singletonsOf(swell.currentSystem()).isPresent());

        remove();
        oldSystemMayEnd.complete(Done.getInstance());

        assertThat(swell.whenEnded()).succeedsWithin(PATIENCE);
        assertThat(swell.condition().whyNotReady()).isPresent();
    }
}
