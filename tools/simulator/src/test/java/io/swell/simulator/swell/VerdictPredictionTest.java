package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.ServerStatus.VerdictTotals;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays a load while something else sizes the pool and Swell advises, under an HPA that follows Swell, and under Swell's control.
 * Ten requests a second fill the connections of a node. {@code -Dverdict=all} plays all combinations.
 */
class VerdictPredictionTest {

    private static final int SECONDS = 1_800;
    private static final int FIRST_NODES = 2;
    private static final double PHASE = 0.3;

    enum Shape {
        STEADY,
        WAVE,
        STEP,
        BURSTS;

        double nodes(double second) {
            return switch (this) {
                case STEADY -> 1.4;
                case WAVE -> 2.5 - 2 * Math.cos(2 * Math.PI * second / SECONDS);
                case STEP -> second > 400 && second < 1_000 ? 3.5 : 0.5;
                case BURSTS -> second % 600 > 300 && second % 600 < 420 ? 3 : 0.5;
            };
        }
    }

    enum Fleet {
        LARGE,
        SMALL,
        /** Aims at 70 %, is a minute behind, and waits five minutes before it removes a node. */
        LAGGING;

        int nodes(Shape load, double second) {
            return switch (this) {
                case LARGE -> 8;
                case SMALL -> 3;
                case LAGGING ->
                    IntStream.range(4, 24)
                            .map(ago -> (int) Math.ceil(load.nodes(Math.max(0, second - 15 * ago)) / 0.7))
                            .max()
                            .orElseThrow();
            };
        }
    }

    static Stream<Arguments> cases() {
        return "all".equals(System.getProperty("verdict"))
                ? Stream.of(Shape.values())
                        .flatMap(load -> Stream.of(Fleet.values()).map(fleet -> Arguments.of(load, fleet)))
                : Stream.of(Arguments.of(Shape.WAVE, Fleet.LARGE), Arguments.of(Shape.STEP, Fleet.LAGGING));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void predictsTheNodesOfSwellWithinAFifth(Shape load, Fleet fleet) {
        Trace trace = trace(load);
        ClusterOutcome controlled = simulation(trace, false).play(share -> {});
        ClusterOutcome fed = FedHpa.run(settings(false), loads(settings(false), trace), PHASE, share -> {});

        VerdictTotals verdict = advise(trace, load, fleet);

        System.out.printf(
                "%s beside %s: ran %.0f node-minutes, %.1f %% late; predicted %.0f, %.1f %%, guessed for %.0f s; in control %.0f, %.1f %%%n",
                load,
                fleet,
                verdict.ranNodeSeconds() / 60,
                100.0 * verdict.late() / verdict.requests(),
                verdict.swellNodeSeconds() / 60,
                100.0 * verdict.swellLate() / verdict.requests(),
                verdict.guessedSeconds(),
                paid(controlled) / 60,
                100 * controlled.deployments().get(0).violationRate());
        System.out.printf(
                "  for an HPA that follows, predicted %.0f, %.1f %%; simulated %.0f, %.1f %%%n",
                verdict.hpaNodeSeconds() / 60,
                100.0 * verdict.hpaLate() / verdict.requests(),
                paid(fed) / 60,
                100 * fed.deployments().get(0).violationRate());
        assertThat(verdict.swellNodeSeconds()).isCloseTo(paid(controlled), withinPercentage(20));
        assertThat(verdict.hpaNodeSeconds()).isCloseTo(paid(fed), withinPercentage(20));
    }

    private static double paid(ClusterOutcome outcome) {
        return outcome.pools().values().iterator().next().paid().nodeSeconds();
    }

    private static VerdictTotals advise(Trace trace, Shape load, Fleet fleet) {
        ClusterSimulation simulation = simulation(trace, true);
        PlayedController controller = simulation.controller;
        Deque<String> nodes = new ArrayDeque<>(List.of("general-1", "general-2"));
        Deque<VerdictTotals> verdicts = new ArrayDeque<>();
        simulation.play(share -> {
            int wanted = fleet.nodes(load, share * SECONDS);
            while (nodes.size() != wanted) {
                List<String> removed = nodes.size() > wanted ? List.of(nodes.removeLast()) : List.of();
                if (removed.isEmpty()) {
                    nodes.add("general-" + (FIRST_NODES + controller.launched() + 1));
                }
                controller.node(new NodeCommand.Call(
                        "general", OptionalInt.of(nodes.size()), OptionalInt.empty(), removed, Map.of()));
            }
            if (share == 1) {
                DeploymentConfig shop = settings(true).deployments().get(0);
                verdicts.add(controller
                        .cycle
                        .verdicts()
                        .status(shop, false)
                        .orElseThrow()
                        .verdict()
                        .orElseThrow()
                        .totals());
            }
        });
        return verdicts.getLast();
    }

    private static Trace trace(Shape load) {
        SplittableRandom random = new SplittableRandom(1);
        Trace.Builder requests = new Trace.Builder();
        for (double at = 0; at < SECONDS; at += random.nextExponential() / (10 * load.nodes(at))) {
            requests.add(at, random.nextDouble(0.5, 1.5));
        }
        return requests.build().computing(0.002).lasting(SECONDS);
    }

    private static SwellSettings settings(boolean advises) {
        return SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.node-pools.general { resources.cpu = 1, max-nodes = 20, start-time = 45s }
                        swell.deployments.shop { server = true, autoscaling { max-replicas = 20, slo.wait = 500ms, recommend-only = %s } }
                        """.formatted(advises)).withFallback(ConfigFactory.defaultReference()));
    }

    private static ClusterSimulation simulation(Trace trace, boolean advises) {
        SwellSettings settings = settings(advises);
        return new ClusterSimulation(settings, loads(settings, trace), PHASE);
    }

    private static List<ClusterSimulation.Load> loads(SwellSettings settings, Trace trace) {
        DeploymentConfig shop = settings.deployments().get(0);
        Conditions conditions = Conditions.of(shop, settings, trace, Duration.ofSeconds(1), Duration.ofMillis(500))
                .withBackend(new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.NODE))
                .withWarmReplicas(FIRST_NODES);
        return List.of(new ClusterSimulation.Load(shop, trace, conditions));
    }
}
