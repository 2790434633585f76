package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.node.faults.TestHosts.Part;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Nodes on hosts of their own, in a network that is cut and healed. There are more callers than nodes that can run the
 * controller. {@code -Dcut.servers=5 -Dcut.callers=5} plays it with other numbers, {@code -Dcut.each=true} cuts off each host.
 */
class CutNetworkIT {

    private static final int SERVERS = Integer.getInteger("cut.servers", 3);
    private static final int CALLERS = Integer.getInteger("cut.callers", 4);
    private static final String ALL_ROLES = "controller, handle, replica";
    private static final int REMOVED = 255;

    /** Waiting for the shipped 90 s would show nothing more. */
    private static final String SETTINGS = "swell.cluster.remove-after.silent = 8s";

    @Test
    void theServersLiveOnAfterEachCutAndCallersReachThemAgain() {
        assumeTrue(TestHosts.arePossible(), "skipped: network namespaces need root and the program ip");
        try (TestHosts hosts = new TestHosts();
                FaultCluster cluster = new FaultCluster("cut-network", SETTINGS)
                        .withSeedNodes(3)
                        .onHosts(hosts)) {
            List<NodeProcess> nodes = new ArrayList<>();
            for (int number = 0; number < SERVERS + CALLERS; number++) {
                boolean isServer = number < SERVERS;
                hosts.add(number, isServer ? Part.ONE : Part.OTHER);
                nodes.add(cluster.start((isServer ? "server" : "caller") + number, isServer ? ALL_ROLES : "handle"));
                cluster.awaitReporting(nodes.toArray(NodeProcess[]::new));
            }
            nodes.forEach(node -> node.load(1));

            hosts.connectParts(false);
            List<NodeProcess> callers = nodes.subList(SERVERS, nodes.size());
            awaitRemovalBy(nodes.get(0), callers);
            hosts.connectParts(true);
            callers.forEach(CutNetworkIT::awaitExit);
            callers.replaceAll(caller -> startAgain(cluster, caller, "handle"));
            awaitCalls(nodes);

            int cutOff = Boolean.getBoolean("cut.each") ? nodes.size() : 1;
            for (int number = 0; number < cutOff; number++) {
                hosts.connect(number, false);
                awaitRemovalBy(nodes.get(number == 0 ? 1 : 0), List.of(nodes.get(number)));
                hosts.connect(number, true);
                awaitExit(nodes.get(number));
                nodes.set(number, startAgain(cluster, nodes.get(number), number < SERVERS ? ALL_ROLES : "handle"));
                awaitCalls(nodes);
            }

            hosts.connect(0, SERVERS, false);
            awaitExit(nodes.get(SERVERS));
            hosts.connect(0, SERVERS, true);
            nodes.set(SERVERS, startAgain(cluster, nodes.get(SERVERS), "handle"));
            awaitCalls(nodes);

            for (NodeProcess node : nodes) {
                Histories.isAnsweredOnceEach(node.stopLoad(LONG));
            }
        }
    }

    @Test
    void clustersThatWereFormedDuringACutBecomeOne() {
        assumeTrue(TestHosts.arePossible(), "skipped: network namespaces need root and the program ip");
        try (TestHosts hosts = new TestHosts();
                FaultCluster cluster = new FaultCluster("two-clusters", SETTINGS)
                        .withSeedNodes(3)
                        .onHosts(hosts)) {
            hosts.add(0, Part.ONE);
            hosts.add(1, Part.OTHER);
            hosts.add(2, Part.OTHER);
            hosts.connectParts(false);
            NodeProcess first = cluster.start("first", ALL_ROLES);
            cluster.awaitReporting(first);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            NodeProcess third = cluster.start("third", ALL_ROLES);
            cluster.awaitReporting(third, second);
            second.scale(3);
            cluster.awaitReplicas(3, second);

            hosts.connectParts(true);
            awaitExit(first); // its cluster is the older one, but has no majority
            NodeProcess firstAgain = cluster.startAgain(first);

            cluster.awaitReporting(second, third, firstAgain);
            cluster.awaitReplicas(3, firstAgain, second, third);
        }
    }

    /** The nodes that are cut off go on until they learn of it. */
    private static void awaitRemovalBy(NodeProcess server, List<NodeProcess> cutOff) {
        server.awaitStatus(
                server.now(),
                "status without the nodes that are cut off",
                LONG,
                status -> cutOff.stream().noneMatch(node -> status.processes().containsKey(node.address())));
        assertThat(cutOff).allMatch(node -> node.jvm().isAlive());
    }

    /** The process ends by itself, and no request was answered twice until then. */
    private static void awaitExit(NodeProcess node) {
        assertThat(node.jvm().awaitExit(LONG)).as("exit code of " + node.name()).isEqualTo(REMOVED);
        assertThat(node.lastHistory().strayAnswers()).as("second answers").isZero();
    }

    private static NodeProcess startAgain(FaultCluster cluster, NodeProcess ended, String roles) {
        NodeProcess node = cluster.startAgain(ended, roles);
        cluster.awaitReporting(node);
        node.load(1);
        return node;
    }

    private static void awaitCalls(List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            long before =
                    node.awaitPulse(node.now(), "pulse", LONG, pulse -> true).completed();
            node.awaitPulse(node.now(), "further answers", LONG, pulse -> pulse.completed() > before);
        }
    }
}
