package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the status says of replicas that do not start. */
class WaitingReplicasTest {

    private final PooledCluster cluster = new PooledCluster("deployments { a {}, b {}, own.dedicated-nodes = true }");

    private String detail(String deployment) {
        return cluster.fleet.of(new DeploymentId(deployment)).detail();
    }

    private SimulatedHost addHostWithHeap(String name, double cpu, int liveMib) {
        SimulatedHost host =
                new SimulatedHost("", name, 1, new ResourceAmounts(Map.of("cpu", cpu, "memory", 700.0 * HostHeap.MIB)));
        host.heap = Optional.of(new HostHeap(liveMib, 30, 1_000, Map.of(), false, ""));
        cluster.outside.add(host);
        return host;
    }

    @Test
    void namesStartOneFirstUntilThatReplicaRuns() {
        cluster.addOutside("host", 8).startMicros = 30 * Times.SECOND;

        cluster.scale("a", 6).run(10);
        assertThat(detail("a"))
                .isEqualTo("5 replicas wait: code that has never run starts one replica first (start-one-first)");

        cluster.run(25);
        assertThat(detail("a")).isEmpty();
    }

    @Test
    void namesTheLineOfStartsOnAHost() {
        addHostWithHeap("host", 8, 30).startMicros = 30 * Times.SECOND;

        cluster.scale("a", 1).scale("b", 1).run(2);

        assertThat(detail("a") + detail("b"))
                .isEqualTo("1 replica waits: starts of unknown size, and those of suspects, take turns on their node");
    }

    @Test
    void namesOnlyTheShortageIfNotEvenTheFirstReplicaFits() {
        cluster.addOutside("host", 1);

        cluster.scale("b", 1).run(5).scale("a", 3).run(5);

        assertThat(detail("a"))
                .isEqualTo("3 replicas fit on no node: each needs cpu 1, and no node has more than cpu 0 free");
    }

    @Test
    void aServerLacksANodeAndNoResource() {
        PooledCluster servers = new PooledCluster(
                "node-pools.general { resources.cpu = 1, max-nodes = 0 }, deployments.shop { server = true, autoscaling.slo.wait = 1s }");
        servers.outside.add(new SimulatedHost("", "host", 1, new ResourceAmounts(Map.of(ResourceAmounts.SERVER, 1.0))));
        servers.scale("shop", 2).run(10);
        assertThat(servers.fleet.of(new DeploymentId("shop")).detail())
                .startsWith("needs 1 more node: no further node serves callers");
    }

    @Test
    void aDedicatedNodeThatIsFullIsNotBlamedOnOtherDeployments() {
        cluster.addOutside("host", 2);

        cluster.scale("own", 3).run(10);

        assertThat(detail("own")).endsWith("each needs cpu 1, and no node has more than cpu 0 free");
    }

    @Test
    void theFreeCpuOfANodeWithAFullHeapDoesNotCount() {
        addHostWithHeap("full", 8, 900);
        cluster.scale("b", 1).run(5).addOutside("small", 1);

        cluster.scale("a", 2).run(10);

        assertThat(detail("a")).endsWith("each needs cpu 1, and no node has more than cpu 0 free");
    }
}
