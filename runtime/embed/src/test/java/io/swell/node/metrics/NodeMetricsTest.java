package io.swell.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.requests.RequestBookActor;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.removal.RemovedDeployments;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Swell's meters in the registry of the program that embeds it. */
class NodeMetricsTest {

    private record Halves() implements RequestHandler<Integer, Integer> {
        @Override
        public CompletionStage<Integer> handle(Integer number, RequestContext context) {
            if (number % 2 != 0) {
                throw new IllegalArgumentException("odd");
            }
            return CompletableFuture.completedFuture(number / 2);
        }
    }

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void theProgramsRegistryHasSwellsMetersUntilTheSystemEnds() throws Exception {
        ActorSystem<Void> system = system();
        try {
            Swell swell = Swell.node(system)
                    .handler("halves", context -> new Halves())
                    .metrics(registry)
                    .start();
            DeploymentHandle<Integer, Integer> halves = swell.handle("halves", Integer.class, Integer.class);
            for (int number : new int[] {2, 3, 4}) {
                answered(halves.call(number));
            }
            answered(swell.handle("a-name-of-a-caller", Integer.class, Integer.class)
                    .call(1));

            assertThat(requests("halves", "completed")).isEqualTo(2);
            assertThat(requests("halves", "handler_failed")).isEqualTo(1);
            assertThat(requests("halves", "timeout")).isZero();
            assertThat(requests(RequestMeters.UNKNOWN, "not_running")).isEqualTo(1);
            assertThat(registry.get("swell.request.wait")
                            .tag("deployment", "halves")
                            .timer()
                            .count())
                    .isEqualTo(3);
            assertThat(registry.get("swell.request.service").timer().count()).isEqualTo(3);
            assertThat(registry.get("swell.replicas")
                            .tag("state", "running")
                            .gauge()
                            .value())
                    .isEqualTo(1);
            assertThat(registry.getMeters().stream()
                            .map(meter -> String.valueOf(meter.getId().getTag("deployment")))
                            .collect(Collectors.toSet()))
                    .doesNotContain("a-name-of-a-caller");
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void callsSucceedEvenIfTheRegistryFails() throws Exception {
        MeterRegistry failing = new SimpleMeterRegistry() {
            @Override
            protected Counter newCounter(Meter.Id id) {
                throw new IllegalStateException("no room for " + id);
            }

            @Override
            protected <T> Gauge newGauge(Meter.Id id, @Nullable T object, ToDoubleFunction<T> value) {
                throw new IllegalStateException("no room for " + id);
            }
        };
        ActorSystem<Void> system = system();
        try {
            Swell swell = Swell.node(system)
                    .handler("halves", context -> new Halves())
                    .metrics(failing)
                    .start();
            DeploymentHandle<Integer, Integer> halves = swell.handle("halves", Integer.class, Integer.class);

            for (int number : new int[] {2, 4, 6}) {
                assertThat(halves.call(number).toCompletableFuture().get(20, TimeUnit.SECONDS))
                        .isEqualTo(number / 2);
            }
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void theMetersOfARemovedDeploymentEndAndThoseOfAnIdleOneStay() throws Exception {
        ActorSystem<Void> system = system();
        try {
            // No replica starts, so only the controller can tell the two apart.
            Swell.node(system).start();
            NodeMetrics metrics = NodeMetrics.get(system);
            metrics.add(registry);
            for (String name : List.of("removed", "halves")) {
                metrics.answered(RequestMetersTest.completed(name));
            }

            answered(metrics.refresh());
            assertThat(requests("removed", "completed")).as("its last value").isEqualTo(1);

            TestProbe.create(system).awaitAssert(Duration.ofSeconds(60), () -> {
                answered(metrics.refresh());
                assertThat(registry.getMeters())
                        .noneMatch(meter -> "removed".equals(meter.getId().getTag("deployment")));
                return registry;
            });
            assertThat(requests("halves", "completed")).isPositive();
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyLeavesOutTheBuckets(boolean histograms) {
        NodeMetrics.beforeStart(
                        ConfigFactory.parseString("swell.metrics.histograms = " + histograms), List.of(registry))
                .answered(RequestMetersTest.completed("halves"));

        assertThat(registry.get("swell.request.wait").timer().takeSnapshot().histogramCounts())
                .hasSize(histograms ? 22 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRemovedDeploymentIsForgottenWithoutAScrape(boolean closesHandle) throws Exception {
        ActorSystem<Void> system = system();
        try {
            Swell swell = Swell.node(system)
                    .handler("halves", context -> new Halves())
                    .start();
            NodeMetrics.get(system).add(registry);
            DeploymentHandle<Integer, Integer> halves = swell.handle("halves", Integer.class, Integer.class);
            answered(halves.call(2));
            assertThat(requests("halves", "completed")).isOne();
            if (closesHandle) {
                halves.close();
            }

            answered(swell.deployments().remove("halves"));

            TestProbe.create(system).awaitAssert(Duration.ofSeconds(60), () -> {
                RemovedDeployments.get(system).check();
                assertThat(registry.getMeters())
                        .noneMatch(meter -> "halves".equals(meter.getId().getTag("deployment")));
                return assertThat(RequestBookActor.askAll(system, halves.deployment())
                                .toCompletableFuture()
                                .join()
                                .values())
                        .containsExactly(Optional.of(NotableRequests.NONE));
            });
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    private static ActorSystem<Void> system() {
        return ActorSystem.create(
                Behaviors.empty(), "any-name", ConfigFactory.parseString("""
                                include "swell-node.conf"
                                akka.remote.artery.canonical.port = 0
                                akka.coordinated-shutdown.exit-jvm = off
                                swell.deployments.halves.autoscaling.min-replicas = 1
                                """).withFallback(ConfigFactory.load()));
    }

    private static void answered(CompletionStage<?> call) throws Exception {
        call.handle((answer, failure) -> "done").toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private double requests(String deployment, String outcome) {
        return registry.get("swell.requests")
                .tags("deployment", deployment, "outcome", outcome)
                .counter()
                .count();
    }
}
