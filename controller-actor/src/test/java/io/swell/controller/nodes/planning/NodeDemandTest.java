package io.swell.controller.nodes.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Neighbours;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The number of nodes that a cluster without pools should have. */
class NodeDemandTest {

    private final List<HostState> hosts = new ArrayList<>();
    private final List<Demand> demands = new ArrayList<>();

    @Test
    void addsNodesLikeTheExistingOnesForReplicasWithoutRoom() {
        host(4, 4);
        host(4, 3);
        deployment(cpu(2), 3, 0);

        assertThat(wanted()).isEqualTo(4);
    }

    @Test
    void smallReplicasUseTheResourcesThatLargeOnesLeaveFree() {
        host(4, 4);
        deployment(cpu(3), 2, 0);
        deployment(cpu(1), 2, 0);

        assertThat(wanted()).isEqualTo(3);
    }

    @Test
    void addsNodesOfTheKindThatHasTheResource() {
        ResourceAmounts gpu = new ResourceAmounts(Map.of("gpu", 1.0));
        host(16, 16);
        host(new ResourceAmounts(Map.of("cpu", 4.0, "gpu", 4.0)), gpu, 4, Phase.OPEN, true);
        deployment(gpu, 9, 0);

        assertThat(wanted()).isEqualTo(5);
    }

    @Test
    void addsANodeForALargeReplicaEvenIfMovingSmallOnesWouldMakeRoom() {
        host(4, 2);
        host(4, 2);
        deployment(cpu(3), 1, 0);

        assertThat(wanted()).isEqualTo(3);
    }

    @Test
    void releasesNodesWhoseReplicasFitOnOthers() {
        host(4, 1);
        host(4, 1);
        host(4, 2);
        host(4, 0);

        assertThat(wanted()).isEqualTo(1);
    }

    @Test
    void keepsNodesWhoseReplicasFitOnOthersOnlyInPart() {
        host(4, 3);
        host(4, 3);
        host(4, 2);
        assertThat(wanted()).isEqualTo(2);

        host(4, 4);
        host(4, 2);
        assertThat(wanted()).isEqualTo(4);
    }

    @Test
    void keepsNodesWhoseReplicasDeclareNoResources() {
        host(cpu(4), ResourceAmounts.NONE, 1, Phase.OPEN, true);
        host(ResourceAmounts.NONE, ResourceAmounts.NONE, 1, Phase.OPEN, true);
        host(4, 1);

        assertThat(wanted()).isEqualTo(2);
    }

    @Test
    void countsUnreachableNodesButNotLeavingOnes() {
        host(cpu(4), cpu(1), 0, Phase.LEAVING, true);
        host(cpu(4), cpu(1), 1, Phase.OPEN, false);

        assertThat(wanted()).isEqualTo(1);
    }

    private int wanted() {
        return NodeDemand.wanted(new FleetSnapshot(hosts, demands, true), false, 0);
    }

    private static ResourceAmounts cpu(double amount) {
        return new ResourceAmounts(Map.of("cpu", amount));
    }

    /** A host with this many processors; each replica on it takes one. */
    private void host(int cpus, int replicas) {
        host(cpu(cpus), cpu(1), replicas, Phase.OPEN, true);
    }

    private void host(ResourceAmounts offered, ResourceAmounts each, int replicas, Phase phase, boolean reachable) {
        hosts.add(new HostState(
                new ProcessId("h" + hosts.size() + ":1", 1),
                HostNode.OUTSIDE,
                HostKind.MAY_RUN_CONTROLLER,
                1,
                phase,
                reachable,
                offered,
                Collections.nCopies(replicas, new Held(deployment(each, replicas, replicas), each, true, false)),
                Map.of(),
                RegisteredHandlers.ANY,
                Map.of(),
                Optional.empty(),
                FleetSnapshot.Occupancy.NONE));
    }

    private DeploymentId deployment(ResourceAmounts each, int needed, int placed) {
        DeploymentId id = new DeploymentId("d" + demands.size());
        demands.add(new Demand(
                id,
                new Code("1", id),
                each,
                needed,
                placed,
                0,
                true,
                false,
                needed > placed,
                false,
                each,
                true,
                0,
                Neighbours.ORDINARY));
        return id;
    }
}
