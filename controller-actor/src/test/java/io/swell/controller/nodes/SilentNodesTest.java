package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.RoutableReplica;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node is unreachable and stays a member. Nodes hold two replicas, and start in 10 s. */
class SilentNodesTest {

    private static final DeploymentId WEB = new DeploymentId("web");
    private static final String DEPLOYMENT = "deployments.web.graceful-shutdown-timeout = 20s\n";
    private static final String POOL =
            "node-pools.general { resources.cpu = 2, max-nodes = 5, spare = 0, start-time = 10s, poll-interval = 1s }";

    private PooledCluster cluster = new PooledCluster(DEPLOYMENT);

    /** Runs two replicas on the first host, and returns it. */
    private SimulatedHost runTwo() {
        SimulatedHost first = cluster.addOutside("a", 2);
        cluster.scale("web", 2).run(6).orders.clear();
        return first;
    }

    /** The same, with two more replicas on a second host, and an empty third. */
    private SimulatedHost runTwoOfFour() {
        SimulatedHost first = cluster.addOutside("a", 2);
        cluster.addOutside("b", 2);
        cluster.scale("web", 4).run(5);
        cluster.addOutside("c", 2);
        cluster.run(1).orders.clear();
        return first;
    }

    private List<ProcessId> routes() {
        return cluster.fleet.routable(WEB).stream().map(RoutableReplica::host).toList();
    }

    @Test
    void replicasAreReplacedAfterTenSecondsAndKeepRunning() {
        SimulatedHost silent = runTwoOfFour();
        silent.isSilent = true;

        assertThat(cluster.run(10).orders).isEmpty();
        assertThat(cluster.run(1).orders).hasSize(2);
        assertThat(cluster.run(79).orders).hasSize(2).allMatch(ReplicaOperation.Start.class::isInstance);
        assertThat(cluster.fleet.running(WEB)).isEqualTo(4);
        assertThat(routes()).hasSize(6);
        assertThat(cluster.fleet.of(WEB).detail()).isEqualTo("2 on unreachable nodes, not counted");
        assertThat(cluster.fleet.quarantine().restraints()).isEmpty();
    }

    @Test
    void shortSilencesDoNotAddUp() {
        SimulatedHost host = runTwoOfFour();
        for (int i = 0; i < 4; i++) {
            host.isSilent = true;
            cluster.run(8);
            host.isSilent = false;
            cluster.run(1);
        }

        assertThat(cluster.orders).isEmpty();
    }

    @Test
    void aPauseOfTheControllerDoesNotCount() {
        runTwoOfFour().isSilent = true;
        cluster.run(2).now += 30 * Times.SECOND;

        assertThat(cluster.run(7).orders).isEmpty();
        assertThat(cluster.run(3).orders).hasSize(2);
    }

    @Test
    void theFleetAsksForTheCyclesThatCountTheTime() {
        SimulatedHost silent = runTwoOfFour();
        long began = cluster.now;
        cluster.fleet.hostUnreachable(silent.process);

        long now = began;
        while (now < began + 20 * Times.SECOND && cluster.fleet.plan(now).isEmpty()) {
            now = cluster.fleet.dueMicros();
        }

        assertThat(now - began).isEqualTo(10 * Times.SECOND);
    }

    @Test
    void withoutRoomElsewhereTheReplicasKeepTheirRoutesAndLaterCountAgain() {
        SimulatedHost silent = runTwo();
        silent.isSilent = true;

        assertThat(cluster.run(80).fleet.pending(WEB)).isEqualTo(2);
        assertThat(routes()).containsExactly(silent.process, silent.process);

        silent.isSilent = false;
        assertThat(cluster.run(30).orders).isEmpty();
        assertThat(cluster.fleet.of(WEB).detail()).isEmpty();
    }

    @Test
    void aPoolAddsANodeAndEndsNoneAndJobsSurviveTheReturn() {
        cluster = new PooledCluster(DEPLOYMENT + POOL).scale("web", 2).run(30);
        SimulatedHost silent = cluster.hosts().get(0);
        silent.running("web").forEach(replica -> replica.jobEndsMicros = cluster.now + 200 * Times.SECOND);
        silent.isSilent = true;

        assertThat(cluster.runUntil(() -> cluster.running("web") == 4, 60)).isLessThan(25);
        assertThat(cluster.run(60).platform().machines).hasSize(2);

        silent.isSilent = false;
        assertThat(cluster.run(10).running("web")).isEqualTo(2);
        assertThat(silent.running("web")).as("the busy ones stay").hasSize(2);
        assertThat(cluster.run(600).platform().machines).hasSize(1);
        assertThat(cluster.cutOff()).isEmpty();
    }

    @Test
    void aDrainThatTheNodeCouldNotHearOfGetsItsFullTime() {
        SimulatedHost silent = runTwo();
        silent.running("web").forEach(replica -> replica.jobEndsMicros = cluster.now + 75 * Times.SECOND);
        silent.isSilent = true;
        cluster.run(2).scale("web", 0).run(58);

        silent.isSilent = false;
        cluster.run(30);

        assertThat(silent.replicas).isEmpty();
        assertThat(cluster.cutOff()).isEmpty();
    }

    @Test
    void codeThatHasNeverRunIsNotTriedOnASecondNodeBeforeTheFirstIsRemoved() {
        SimulatedHost first = cluster.addOutside("a", 2);
        cluster.scale("web", 1).runUntil(() -> !first.replicas.isEmpty(), 10);
        first.isSilent = true;
        SimulatedHost second = cluster.addOutside("b", 2);

        cluster.run(60);
        assertThat(second.replicas).isEmpty();

        cluster.outside.remove(first);
        assertThat(cluster.run(30).running("web")).isOne();
    }
}
