package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.FixedSize;
import io.swell.simulator.NodeSeries;
import io.swell.simulator.Outcome;
import io.swell.simulator.Routing;
import io.swell.simulator.Simulation;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import io.swell.simulator.cost.OtherFleets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node of the server has one CPU and ten connections. A request holds a connection for half a second, so 20 a second fill a node. */
class SimulatedServerTest {

    private static final SwellSettings SETTINGS = settings("auto");

    private static final DeploymentConfig SHOP = SETTINGS.deployments().get(0);
    private static final Backend POOL = new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.NODE);

    private static SwellSettings settings(String limit) {
        return SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.node-pools.general { resources.cpu = 1, max-nodes = 20, start-time = 30s }
                        swell.deployments.shop { server = true, max-ongoing-requests = %s, autoscaling { max-replicas = 20, slo.wait = 500ms } }
                        """.formatted(limit)).withFallback(ConfigFactory.defaultReference()));
    }

    private static Trace steady(int perSecond) {
        Trace.Builder requests = new Trace.Builder();
        for (int i = 0; i < 400 * perSecond; i++) {
            requests.add((double) i / perSecond, 0.5);
        }
        return requests.build().computing(0.002);
    }

    private static Conditions conditions(Trace trace, Backend backend) {
        return Conditions.of(SHOP, SETTINGS, trace, Duration.ofSeconds(1), Duration.ofMillis(500))
                .withBackend(backend)
                .withWarmReplicas(1);
    }

    private static ClusterOutcome play(Trace trace, Conditions conditions) {
        return ClusterSimulation.run(
                SETTINGS, List.of(new ClusterSimulation.Load(SHOP, trace, conditions)), 0.3, share -> {});
    }

    @Test
    void aFullConnectionPoolGetsNodesThoughTheCpuIsIdle() {
        Trace trace = steady(50);

        assertThat(play(trace, conditions(trace, POOL)).nodes().get(NodeSeries.STEPS - 2))
                .isGreaterThanOrEqualTo(3);
        assertThat(play(trace, conditions(trace, Backend.UNLIMITED)).launched()).isZero();
    }

    /** 70 requests a second need five nodes. Of 40 connections, ten are left for a rollout. */
    @ParameterizedTest
    @CsvSource({"server = true, 1", "max-ongoing-requests = 10, 1", "max-ongoing-requests = 10, 5"})
    void maxConnectionsLimitsThePoolOfAServerOrAService(String kind, int warm) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.node-pools.general { resources.cpu = 1, max-nodes = 20, start-time = 30s }
                        swell.deployments.shop { %s, autoscaling { max-connections = 40, share-when-quiet = false, slo.wait = 500ms } }
                        """.formatted(kind)).withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig shop = settings.deployments().get(0);
        Trace trace = steady(70);
        Conditions conditions = Conditions.of(shop, settings, trace, Duration.ofSeconds(1), Duration.ofMillis(500))
                .withBackend(POOL)
                .withWarmReplicas(warm);
        ClusterSimulation simulation =
                new ClusterSimulation(settings, List.of(new ClusterSimulation.Load(shop, trace, conditions)), 0.3);
        var pool = new PoolReading.OfPool(
                "size", Part.CONNECTIONS.words(), true, 10, 0, 0, 0, List.of(), Optional.empty());
        simulation
                .controller
                .cycle
                .cures()
                .take(ProcessId.of("general-1", 1), new PoolReading(shop.id(), 0, List.of(pool)), 0);

        List<Double> nodes = simulation.play(share -> {}).nodes();
        assertThat(Collections.max(nodes.subList(warm == 1 ? 0 : NodeSeries.STEPS / 2, NodeSeries.STEPS)))
                .isCloseTo(3, within(0.01));
    }

    @Test
    void itsNodesAlsoReportInASimulationWithoutPools() {
        Trace trace = steady(50);
        SwellPolicy swell = new SwellPolicy("swell", SHOP, SETTINGS.controller(), SETTINGS.metricsPusher(), 0.3);

        assertThat(swell.play(trace, conditions(trace, POOL)).peakReplicas()).isGreaterThanOrEqualTo(3);
        assertThat(swell.play(trace, conditions(trace, Backend.UNLIMITED)).peakReplicas())
                .isOne();
    }

    @Test
    void surplusNodesLeaveWithoutDelayingARequest() {
        Trace trace = steady(2).lasting(1_500);
        ClusterOutcome outcome = play(trace, conditions(trace, POOL).withWarmReplicas(4));

        assertThat(outcome.nodes().get(0)).isEqualTo(4);
        assertThat(outcome.nodes().get(NodeSeries.STEPS - 2)).isEqualTo(1);
        assertThat(outcome.deployments().get(0).waitMax()).isLessThan(0.001);
    }

    @Test
    void theOtherFleetsHaveItsConnectionsOrItsLimit() {
        Trace trace = steady(50);
        DeploymentConfig limited = settings("10").deployments().get(0);
        Conditions withLimit = Conditions.of(limited, SETTINGS, trace, Duration.ofSeconds(1), Duration.ofMillis(500));
        for (Conditions node : List.of(conditions(trace, POOL), withLimit.withWarmReplicas(1))) {
            OtherFleets others = new OtherFleets(
                    List.of(new ClusterSimulation.Load(SHOP, trace, node)),
                    SETTINGS.nodePools(),
                    400,
                    Optional.empty());

            assertThat(others.fixed().setting()).isEqualTo("3 nodes");
            assertThat(others.usualKubernetes().total().share())
                    .as("the HPA sees an idle CPU")
                    .isGreaterThan(0.9);
        }
    }

    @Test
    void takingTurnsQueuesARequestBehindALongOneUntilItsTimeout() {
        Trace trace = Trace.of(new double[] {0, 1, 3}, new double[] {100, 1, 1});
        Conditions two = conditions(trace, Backend.UNLIMITED).withSlots(1).withWarmReplicas(2);
        Outcome inTurn = fixed(trace, two);
        Outcome leastBusy = fixed(trace, two.withCallers(two.callers().withBalancer(Routing.LEAST_BUSY)));

        assertThat(inTurn.timedOut()).isOne();
        assertThat(inTurn.waitMax()).isEqualTo(60);
        assertThat(leastBusy.waitMax()).isZero();
    }

    @Test
    void aColdNodeOrdersNoFurtherOneAndSlowStartSparesItsRequests() {
        SplittableRandom random = new SplittableRandom(1);
        Trace.Builder requests = new Trace.Builder();
        for (double at = 0; at < 1_200; at += random.nextExponential() / (100 + Math.min(35, at / 20))) {
            requests.add(at, 0.1);
        }
        Trace trace = requests.build().computing(0.02);
        Conditions cold =
                conditions(trace, Backend.UNLIMITED).withWarmReplicas(3).withWarmUp(Duration.ofSeconds(40));

        ClusterOutcome inTurn = play(trace, cold);
        ClusterOutcome slowly = play(trace, cold.withCallers(cold.callers().withBalancer(Routing.SLOW_START)));

        assertThat(inTurn.launched()).isOne();
        assertThat(slowly.deployments().get(0).violationRate())
                .isLessThan(inTurn.deployments().get(0).violationRate() / 2);
    }

    @Test
    void aLongLoadGetsItsNodesThoughItHasFewerPlans() {
        Trace trace = steady(50);
        ClusterOutcome brief = play(trace, conditions(trace, POOL));
        ClusterOutcome lengthy = play(trace.lasting(7_300), conditions(trace, POOL));

        assertThat(lengthy.launched()).isPositive().isEqualTo(brief.launched());
        assertThat(lengthy.nodes().get(NodeSeries.STEPS - 2)).isEqualTo(1);
    }

    private static Outcome fixed(Trace trace, Conditions conditions) {
        return Simulation.run("fixed", trace, conditions, pool -> new FixedSize(), Witness.NOBODY);
    }
}
