package io.swell.simulator.cost;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.Traces;
import io.swell.simulator.cost.PodScaling.Metric;
import io.swell.simulator.cost.PodScaling.Setting;
import io.swell.simulator.swell.ClusterSimulation.Load;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Replicas have 5 slots and start in 2 s; requests are late after 1 s. */
class OtherFleetsTest {

    private static final String POOL = "node-pools.general { resources.cpu = 4, max-nodes = 50, price-per-hour = 1 }\n";
    private static final String WEB = POOL + "deployments.web.autoscaling { min-replicas = 1, max-replicas = 200 }\n";
    private static final double SECONDS = 3_600;

    @Test
    void theFixedFleetHasTheFewestNodesThatKeepThePromise() {
        Trace trace = Traces.poisson(20, 72_000, 4, new SplittableRandom(1));
        FleetCost fixed = new Fleet(WEB, Map.of("web", trace)).fixed();
        FleetCost smaller =
                new Fleet(WEB + "deployments.web.autoscaling.max-replicas = 16", Map.of("web", trace)).fixed();

        assertThat(fixed.setting()).isEqualTo("5 nodes");
        assertThat(fixed.bill().price()).isEqualTo(5);
        assertThat(fixed.total().keepsPromise()).isTrue();
        assertThat(smaller.setting()).isEqualTo("4 nodes");
        assertThat(smaller.brokenPromises()).isEqualTo(1);
    }

    @Test
    void aLooserPromiseLetsTheFixedFleetMissAPeak() {
        Map<String, Trace> peak = Map.of("web", steps(3_500, 10, 20, 50, 80, 10));

        assertThat(new Fleet(WEB, peak).fixed().setting()).isEqualTo("3 nodes");
        assertThat(new Fleet(WEB + "deployments.web.autoscaling.slo.violations = 10%", peak)
                        .fixed()
                        .setting())
                .isEqualTo("1 node");
    }

    @Test
    void replicasOfDifferentShapesShareNodesAndLeaveGpusToThoseThatNeedThem() {
        Fleet fleet = new Fleet("""
                node-pools.general { resources { cpu = 4, memory = 8GiB }, max-nodes = 9, price-per-hour = 1 }
                node-pools.gpus { resources { cpu = 64, gpu = 1 }, max-nodes = 9, price-per-hour = 10 }
                deployment-defaults.replicas = 2
                deployments.computes.resources { cpu = 3, memory = 1GiB }
                deployments.remembers.resources { cpu = 1, memory = 7GiB }
                deployments.model.resources.gpu = 1
                """, Map.of());

        assertThat(fleet.fixed().bill().price()).isEqualTo(2 * 1 + 2 * 10);
        assertThat(fleet.kubernetes().play(EmulatedKubernetes.USUAL).bill().price())
                .isCloseTo(22, within(0.1));
    }

    @Test
    void hpaFollowsTheLoadUpAndFiveMinutesLaterDown() {
        // 13 requests at a time need 4 pods at 70 %, and 55 need 16.
        FleetCost usual = new Fleet(WEB, Map.of("web", steps(600, 13, 1_200, 55, 1_800, 13)))
                .kubernetes()
                .play(EmulatedKubernetes.USUAL);

        assertThat(nodesAt(usual, 500)).isEqualTo(1);
        assertThat(nodesAt(usual, 2_050)).isEqualTo(4);
        assertThat(nodesAt(usual, 2_500)).isEqualTo(1);
        assertThat(usual.total().share())
                .as("utilization does not show the queue")
                .isGreaterThan(0.1);
    }

    @Test
    void aPodOnANewNodeServesAsSoonAsSwellsReplicaWould() {
        // After the cooldown there is no pod and no node. The sync at 1,035 s sees the first request, so they serve
        // from 1,097 s.
        Trace late = Traces.even(1, 200, 0.01).after(1_000.5);
        FleetCost cost =
                new Fleet(WEB, Map.of("web", late)).kubernetes().play(new Setting(Metric.REQUESTS_TO_ZERO, 100));

        assertThat(nodesAt(cost, 900)).isZero();
        assertThat(cost.total().late()).isEqualTo(96);
    }

    @Test
    void thePodsOfSmallServicesRequestAQuarterOfACpu() {
        String small = POOL
                + IntStream.range(0, 16)
                        .mapToObj(i -> "deployments.s" + i + ".autoscaling.max-replicas = 9\n")
                        .collect(Collectors.joining());
        Map<String, Trace> load = Map.of("s0", Traces.even(1, 3_600, 0.1).computing(0.05));

        assertThat(nodesAt(new Fleet(small, load).kubernetes().play(EmulatedKubernetes.USUAL), 1_000))
                .isEqualTo(1);
        assertThat(nodesAt(
                        new Fleet(small + "deployment-defaults.autoscaling.share-when-quiet = false", load)
                                .kubernetes()
                                .play(EmulatedKubernetes.USUAL),
                        1_000))
                .isEqualTo(4);
    }

    @Test
    void kubernetesKeepsTheBoundsOfThePool() {
        FleetCost cost = new Fleet(
                        WEB + "node-pools.general { min-nodes = 2, max-nodes = 3 }",
                        Map.of("web", steps(1_200, 1, 600, 80, 1_800, 1)))
                .kubernetes()
                .play(EmulatedKubernetes.USUAL);

        assertThat(Collections.min(cost.nodes())).isEqualTo(2);
        assertThat(Collections.max(cost.nodes())).isEqualTo(3);
    }

    @Test
    void tuningFindsACheaperSettingThatStillKeepsThePromise() {
        EmulatedKubernetes kubernetes =
                new Fleet(WEB, Map.of("web", Traces.poisson(25, 90_000, 4, new SplittableRandom(1)))).kubernetes();
        FleetCost tuned =
                kubernetes.tuned(Comparator.comparingDouble(each -> each.bill().price()), done -> {});

        assertThat(tuned.total().keepsPromise()).isTrue();
        assertThat(tuned.bill().price())
                .isLessThan(
                        0.95 * kubernetes.play(EmulatedKubernetes.USUAL).bill().price());
    }

    private static double nodesAt(FleetCost cost, double second) {
        return cost.nodes().get((int) (second / SECONDS * cost.nodes().size()));
    }

    /** Evenly spaced requests of one second; the numbers are pairs of seconds and rate. */
    private static Trace steps(int... phases) {
        Trace.Builder trace = new Trace.Builder();
        int began = 0;
        for (int i = 0; i < phases.length; began += phases[i], i += 2) {
            for (int request = 0; request < phases[i] * phases[i + 1]; request++) {
                trace.add(began + (double) request / phases[i + 1], 1);
            }
        }
        return trace.build();
    }

    private static final class Fleet {

        private final SwellSettings settings;
        private final List<HomedLoad> loads;

        Fleet(String hocon, Map<String, Trace> traces) {
            settings = SwellSettings.fromConfig(ConfigFactory.parseString("swell {" + hocon + "\n}")
                    .withFallback(ConfigFactory.defaultReference()));
            List<Load> played = settings.deployments().stream()
                    .map(config -> {
                        Trace trace =
                                requireNonNull(traces.getOrDefault(config.id().name(), Trace.idle()));
                        return new Load(
                                config,
                                trace,
                                new Conditions(
                                        5,
                                        Duration.ofSeconds(2),
                                        Duration.ofSeconds(1),
                                        config.autoscaling().minReplicas(),
                                        config.autoscaling().maxReplicas(),
                                        trace.size() == 0 ? 0 : Conditions.warmReplicas(trace, 7)));
                    })
                    .toList();
            loads = HomedLoad.of(played, settings.nodePools());
        }

        FleetCost fixed() {
            return FixedFleet.of(loads, settings.nodePools(), SECONDS);
        }

        EmulatedKubernetes kubernetes() {
            return new EmulatedKubernetes(loads, settings.nodePools(), SECONDS, Optional.empty());
        }
    }
}
