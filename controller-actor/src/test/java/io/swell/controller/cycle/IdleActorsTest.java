package io.swell.controller.cycle;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which actors a deployment of routers has without load, under a real cycle, on hosts with one GPU each, whose replicas start and drain immediately. */
class IdleActorsTest {

    private static final DeploymentId TAX = new DeploymentId("tax");
    private static final DeploymentId OTHER = new DeploymentId("other");
    private static final ProcessId A = new ProcessId("a:2551", 1);
    private static final ProcessId B = new ProcessId("b:2551", 2);
    private static final ProcessId C = new ProcessId("c:2551", 3);

    private static final ProcessId CALLER = new ProcessId("caller:2551", 4);
    private static final String README = "autoscaling { max-replicas = 10, slo.wait = 500ms }";

    private static final class Cluster implements Effects {

        final List<ReplicaOperation.Start> replicas = new ArrayList<>();
        final Set<ProcessId> hosts = new HashSet<>();
        final Set<ProcessId> frozen = new HashSet<>();
        final Autoscaler autoscaler;
        final ReplicaFleet fleet;
        final ControlCycle cycle;
        final SwellSettings settings;
        boolean ofRouters = true;
        RouteeTraits routee = RouteeTraits.PLAIN;
        final List<String> stops = new ArrayList<>();
        int starts;
        long second;

        Cluster(String tax, ProcessId... first) {
            settings = SwellSettings.fromConfig(ConfigFactory.parseString("swell.deployments { tax { " + tax
                            + " }, other { resources.gpu = 1, autoscaling.min-replicas = 0 } }\n"
                            + "swell.budgets.both { total-replicas = 6, deployments { tax {}, other {} } }")
                    .withFallback(ConfigFactory.defaultReference()));
            autoscaler = new Autoscaler(settings.controller(), () -> 0);
            fleet = new ReplicaFleet(
                    settings.controller(), Duration.ofSeconds(3), () -> "r" + ++starts, new SplittableRandom(1), 0);
            cycle = new ControlCycle(
                    settings, new DeployedSpecs(settings.deployments(), List.of(), Map.of()), autoscaler, fleet, 0);
            for (DeploymentConfig config : settings.deployments()) {
                autoscaler.deploy(config, 0);
                fleet.deploy(config.id(), template("1", config.resources(), config.gracefulShutdownTimeout()));
            }
            autoscaler.load().admit(CALLER, true, true);
            join(first);
        }

        Cluster join(ProcessId... more) {
            hosts.addAll(List.of(more));
            fleet.hostsExpected(Set.of(more));
            return this;
        }

        void lose(ProcessId host) {
            hosts.remove(host);
            replicas.removeIf(it -> it.host().equals(host));
            cycle.nodeGone(host, micros());
        }

        void scale(DeploymentId deployment, int count) {
            autoscaler.order(deployment, new ScalingOrder(ScalingOrder.Kind.SCALE, count, Long.MAX_VALUE), micros());
        }

        /** So many actors are needed for a while, and then the load decides again. */
        Cluster peak(int actors) {
            scale(TAX, actors);
            play(10);
            autoscaler.order(TAX, null, micros());
            return this;
        }

        Cluster ofPool(int size) {
            routee = new RouteeTraits(size);
            return this;
        }

        long micros() {
            return 1_000_000 * second;
        }

        Cluster play(int seconds) {
            for (int i = 0; i < seconds; i++) {
                second++;
                hosts.stream().filter(host -> !frozen.contains(host)).forEach(this::report);
                autoscaler
                        .load()
                        .record(
                                new MetricsReport(
                                        CALLER,
                                        second,
                                        0,
                                        0,
                                        1,
                                        0,
                                        Term.NONE,
                                        0,
                                        false,
                                        0,
                                        new String[0],
                                        PackedLoad.of(LoadColumns.ofSize(0))),
                                micros());
                cycle.settle(micros(), this);
            }
            return this;
        }

        private void report(ProcessId host) {
            List<ObservedReplica> own = replicas.stream()
                    .filter(it -> it.host().equals(host))
                    .map(it -> new ObservedReplica(
                            it.replica(),
                            it.template().version(),
                            ReplicaPhase.RUNNING,
                            "",
                            null,
                            OptionalInt.of(host.equals(A) ? 3 : 0),
                            0,
                            "",
                            false,
                            "",
                            false,
                            false,
                            Optional.empty(),
                            MessageFindings.NONE,
                            ofRouters && it.replica().deployment().equals(TAX),
                            routee))
                    .toList();
            fleet.hostReported(
                    new HostChanges(
                            host,
                            HostChanges.EVERYTHING,
                            second,
                            new ResourceAmounts(Map.of("cpu", 16.0, "gpu", 1.0)),
                            false,
                            own,
                            List.of(),
                            Optional.empty(),
                            Optional.empty()),
                    micros());
        }

        List<ProcessId> hostsOf(DeploymentId deployment) {
            return replicas.stream()
                    .filter(it -> it.replica().deployment().equals(deployment))
                    .map(ReplicaOperation::host)
                    .toList();
        }

        @Override
        public void node(NodeCommand command) {
            throw new AssertionError("there is no pool: " + command);
        }

        @Override
        public void replica(ReplicaOperation order) {
            if (order instanceof ReplicaOperation.Start start) {
                replicas.add(start);
            } else {
                replicas.removeIf(it -> it.replica().equals(order.replica()));
                if (order instanceof ReplicaOperation.Drain drain) {
                    stops.add(drain.reason());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "autoscaling.slo.wait = 500ms, 2",
        "autoscaling {}, 2",
        "autoscaling.min-replicas = 1, 1",
        "autoscaling.min-replicas = 0, 0",
        "autoscaling.max-replicas = 1, 1",
        "replicas = 1, 1"
    })
    void onlyTheDefaultMinimumKeepsActorsOnTwoNodes(String settings, int actors) {
        assertThat(new Cluster(settings, A, B, C).play(5).hostsOf(TAX))
                .hasSize(actors)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 8",
        "autoscaling.min-replicas = 3, 8",
        "autoscaling.keep-after-peak = 30s, 1",
        "autoscaling.min-replicas = 0, 0",
        "autoscaling.policy = ongoing-requests, 1"
    })
    void actorsStayAfterAPeakUnlessTheUserLetsThemGo(String more, int left) {
        Cluster cluster = new Cluster(README + "\n" + more, A);

        assertThat(cluster.peak(8).play(3_600).hostsOf(TAX)).hasSize(left);
        assertThat(cluster.autoscaler.target(TAX)).isEqualTo(left);
        assertThat(cluster.stops).hasSize(8 - left);
    }

    @Test
    void aDeploymentThatMayScaleToZeroKeepsItsActorsUntilTheLastOneGoes() {
        String settings = README + ", autoscaling { min-replicas = 0, downscale-to-zero-delay = 20m }";
        Cluster cluster = new Cluster(settings, A).peak(8);

        assertThat(cluster.play(1_100).stops).isEmpty();
        assertThat(cluster.hostsOf(TAX)).hasSize(8);

        assertThat(cluster.play(600).hostsOf(TAX)).isEmpty();
        assertThat(cluster.stops).hasSize(8).containsOnly("the deployment scales down to 0");
    }

    @Test
    void theNextPeakGetsTheSameActors() {
        Cluster cluster = new Cluster(README, A).peak(8).play(600);
        List<ReplicaOperation.Start> before = List.copyOf(cluster.replicas);

        assertThat(cluster.peak(8).replicas).isEqualTo(before);
    }

    @Test
    void anOperatorAndAnUpdateStopIdleActors() {
        Cluster cluster = new Cluster(README, A).peak(8).play(600);
        assertThat(cluster.peak(5).play(600).hostsOf(TAX)).hasSize(5);
        assertThat(cluster.stops).hasSize(3).allMatch(why -> why.startsWith("an operator"));

        cluster.fleet.deploy(TAX, template("2", ResourceAmounts.NONE, Duration.ofSeconds(10)));
        assertThat(cluster.play(60).replicas)
                .extracting(it -> it.template().version())
                .containsExactly("2");
        assertThat(cluster.autoscaler.target(TAX)).isOne();
    }

    @Test
    void onlyAsManyGiveWayAsANeighbourNeeds() {
        Cluster cluster =
                new Cluster(README + ", resources.gpu = 0.125", A).peak(8).play(600);
        cluster.fleet.deploy(OTHER, template("1", new ResourceAmounts(Map.of("gpu", 0.25)), Duration.ofSeconds(10)));
        cluster.scale(OTHER, 1);

        assertThat(cluster.play(60).hostsOf(OTHER)).hasSize(1);
        assertThat(cluster.hostsOf(TAX)).hasSize(6);
        assertThat(cluster.autoscaler.target(TAX)).isEqualTo(6);
        assertThat(cluster.stops).allMatch(why -> why.contains("another replica needs"));
    }

    @Test
    void theIdleActorsOfAClosedNodeAreNotReplaced() {
        Cluster cluster = new Cluster(README, A, B).play(5).peak(8).play(600);
        int starts = cluster.starts;
        cluster.fleet.close(B, Map.of(), false);

        assertThat(cluster.play(60).hostsOf(TAX)).containsExactly(A, A, A, A);
        assertThat(cluster.starts).isEqualTo(starts);
    }

    @Test
    void aPeakThatMeetsANewNodeStopsNoActor() {
        Cluster cluster = new Cluster(README + ", autoscaling.initial-replicas = 4", A).play(5);
        cluster.join(B).play(1).peak(10).play(600);

        assertThat(cluster.hostsOf(TAX)).hasSize(10).contains(B);
        assertThat(cluster.stops).isEmpty();
    }

    @Test
    void aNewNodeStopsNoActor() {
        Cluster cluster = new Cluster(README, A).peak(10).play(600).join(B).play(600);

        assertThat(cluster.stops).isEmpty();
    }

    @Test
    void theStatusSaysIfNoActorIsLeftForASecondNode() {
        Cluster full = new Cluster(README, A).peak(10).play(600);
        assertThat(full.fleet.of(TAX).limit()).isEmpty();
        assertThat(full.join(B).play(5).fleet.of(TAX).limit()).contains("all actors run on one node", "more than 10");

        Cluster spread = new Cluster(README, A).peak(9).play(600).join(B).play(5);
        assertThat(spread.hostsOf(TAX)).hasSize(10).contains(B);
        assertThat(spread.fleet.of(TAX).limit()).isEmpty();

        Cluster withoutFloor = new Cluster(README + ", autoscaling.min-replicas = 1", A).peak(10);
        assertThat(withoutFloor.play(600).join(B).play(5).fleet.of(TAX).limit()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 3, 3, 3",
        "autoscaling.max-replicas = 6, 2, 2, 2",
        "autoscaling.keep-after-peak = 30s, 3, 3, 3",
        "autoscaling.min-replicas = 3, 1, 1, 1"
    })
    void eachNodeHasItsPoolAsFarAsTheBoundsAllow(String more, int onA, int onB, int onC) {
        Cluster cluster = new Cluster(README + "\n" + more, A, B, C).ofPool(3).play(600);

        assertThat(Stream.of(A, B, C).map(host -> Collections.frequency(cluster.hostsOf(TAX), host)))
                .containsExactly(onA, onB, onC);
        assertThat(cluster.autoscaler.target(TAX)).isEqualTo(onA + onB + onC);
        assertThat(cluster.stops).isEmpty();
    }

    @Test
    void aDownscaleEndsAtThePoolsSize() {
        Cluster cluster = new Cluster(README + ", autoscaling.keep-after-peak = 30s", A, B)
                .ofPool(2)
                .play(5)
                .peak(10);

        assertThat(cluster.play(600).hostsOf(TAX)).containsExactlyInAnyOrder(A, A, B, B);
        assertThat(cluster.starts).isEqualTo(10);
    }

    @Test
    void aBudgetGivesIdleActorsOnlyWhatNoNeighbourNeeds() {
        Cluster cluster = new Cluster(README, A).ofPool(4);
        cluster.fleet.deploy(OTHER, template("1", ResourceAmounts.NONE, Duration.ofSeconds(10)));
        cluster.autoscaler.share(cluster.settings.budgets().get(0), any -> new double[] {1});
        assertThat(cluster.play(600).hostsOf(TAX)).hasSize(4);

        cluster.scale(OTHER, 5);
        assertThat(cluster.play(60).hostsOf(OTHER)).hasSize(5);
        assertThat(cluster.hostsOf(TAX)).hasSize(1);
    }

    @Test
    void otherReplicasGetNoSecondOne() {
        Cluster cluster = new Cluster("autoscaling {}", A, B);
        cluster.ofRouters = false;

        assertThat(cluster.play(10).hostsOf(TAX)).hasSize(1);
    }

    @Test
    void theSecondActorComesAndGoesWithItsNode() {
        Cluster cluster = new Cluster("autoscaling {}", A).play(5);
        assertThat(cluster.hostsOf(TAX)).containsExactly(A);

        assertThat(cluster.join(B).play(3).hostsOf(TAX)).containsExactly(A, B);

        cluster.lose(A);
        assertThat(cluster.play(10).hostsOf(TAX)).containsExactly(B);
        assertThat(cluster.autoscaler.target(TAX)).isOne();
    }

    @Test
    void itGivesWayToANeighbourAndReturnsAfterIt() {
        Cluster cluster = new Cluster("resources.gpu = 1, autoscaling {}", A, B).play(5);
        assertThat(cluster.hostsOf(TAX)).hasSize(2);

        cluster.scale(OTHER, 1);
        assertThat(cluster.play(20).hostsOf(OTHER)).hasSize(1);
        int starts = cluster.starts;
        assertThat(cluster.play(60).starts).isEqualTo(starts);

        cluster.scale(OTHER, 0);
        assertThat(cluster.play(20).hostsOf(TAX)).hasSize(2);
    }

    @Test
    void aDownscaleKeepsActorsOnDifferentNodesThatAnswer() {
        Cluster cluster = new Cluster("autoscaling {}", A, B, C);
        cluster.scale(TAX, 9);
        cluster.play(10).frozen.add(A);

        cluster.scale(TAX, 2);

        assertThat(cluster.play(30).hostsOf(TAX)).containsExactlyInAnyOrder(B, C);
    }
}
