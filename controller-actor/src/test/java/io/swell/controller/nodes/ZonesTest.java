package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.NodesStatus.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ZonesTest {

    /** One node for each zone, with room for four replicas. All are empty, and go after a minute. */
    private static PooledCluster nodesIn(String... zones) {
        PooledCluster cluster = new PooledCluster("""
                node-pools.general { resources.cpu = 4, max-nodes = 5, spare = 0, keep-empty = 60s }
                deployments { small {}, large.resources.cpu = 4 }
                """);
        List<SimulatedHost> hosts = cluster.scale("large", zones.length).run(90).hosts();
        assertThat(hosts).hasSize(zones.length);
        for (int i = 0; i < zones.length; i++) {
            hosts.get(i).zone = zones[i];
        }
        return cluster.scale("large", 0).run(5);
    }

    private static Map<String, Integer> replicasByZone(PooledCluster cluster) {
        return cluster.hosts().stream()
                .collect(Collectors.toMap(host -> host.zone, host -> host.replicas.size(), Integer::sum));
    }

    @Test
    void replicasAreSpreadOverZonesAndPackedWithinThem() {
        PooledCluster cluster = nodesIn("a", "a", "b", "c").scale("small", 6).run(600);

        assertThat(replicasByZone(cluster)).isEqualTo(Map.of("a", 2, "b", 2, "c", 2));
        assertThat(cluster.pool().nodes())
                .extracting(NodeStatus::why)
                .hasSize(3)
                .allMatch(why -> why.contains("spread over zones"));
    }

    @Test
    void aDownscaleKeepsTheSpread() {
        PooledCluster cluster = nodesIn("a", "b", "c")
                .scale("small", 9)
                .run(30)
                .scale("small", 3)
                .run(600);

        assertThat(replicasByZone(cluster)).isEqualTo(Map.of("a", 1, "b", 1, "c", 1));
    }

    @Test
    void nodesOfOneZoneArePackedAsWithoutZones() {
        for (String zone : List.of("", "a")) {
            PooledCluster cluster = nodesIn(zone, zone, zone).scale("small", 4).run(600);

            assertThat(cluster.hosts()).singleElement().matches(host -> host.replicas.size() == 4);
        }
    }
}
