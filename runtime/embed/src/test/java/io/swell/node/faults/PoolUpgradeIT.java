package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool in the middle of an upgrade: the controller of each version removes a node of the other. */
class PoolUpgradeIT {

    private static final String CALL = "the provider is to ";

    /** Lists the machines in a folder, where the test puts them, and prints what it is asked to do. */
    public static final class Printing implements NodeProvider {

        private final Path machines;
        private int count;

        public Printing(NodePoolConfig pool) {
            machines = Path.of(pool.providerConfig().getString("machines"));
        }

        @Override
        public NodeListing list() throws IOException {
            try (Stream<Path> files = Files.list(machines)) {
                List<Node> nodes = files.map(file -> file.getFileName().toString())
                        .map(id -> new Node(id, id.equals("starting") ? State.STARTING : State.RUNNING))
                        .toList();
                return new NodeListing(Math.max(count, nodes.size()), nodes);
            }
        }

        @Override
        public void growTo(int wanted) {
            count = wanted;
            System.out.println(CALL + "grow to " + wanted);
        }

        @Override
        public void remove(String id) throws IOException {
            if (Files.deleteIfExists(machines.resolve(id))) {
                count = 0;
                System.out.println(CALL + "remove " + id);
            }
        }
    }

    @TempDir
    private Path machines;

    @Test
    void eachVersionScalesThePoolWithNodesOfTheOtherAndNoCallFails() throws IOException {
        String released = ReleasedFaultNode.classPath();
        String present = ForkedJvmCommand.testsClassPath();
        String pool = """
                swell.node-pools.general {
                  provider = "%s", provider-config.machines = "%s"
                  resources.cpu = 8, max-nodes = 1, spare = 0, keep-empty = 1s
                }""".formatted(Printing.class.getName(), machines);
        try (FaultCluster cluster = new FaultCluster("pool-upgrade", pool)) {
            cluster.runFrom(released);
            NodeProcess first = cluster.start("first", "controller");
            NodeProcess caller = cluster.start("caller", "handle, replica");
            cluster.awaitReporting(caller);
            caller.scale(4);
            cluster.awaitReplicas(4, caller);
            caller.load(16);

            // The first request may be for the first replica, from before the caller's node had joined.
            NodeProcess newer = grow(cluster, first, 0, caller, "new", present);
            shrink(cluster, first, caller, newer);
            NodeProcess older = grow(cluster, first, first.now(), caller, "old", released);

            cluster.runFrom(present);
            NodeProcess second = cluster.start("second", "controller, handle");
            cluster.awaitReporting(caller, second);
            first.jvm().terminate();
            caller.awaitStatus(
                    caller.now(),
                    "status of the present controller",
                    LONG,
                    status -> status.term() > 1 && status.running() == 12);
            assertThat(calls(second)).isEmpty();
            shrink(cluster, second, caller, older);

            Histories.hasNoFailure(caller.stopLoad(LONG));
            assertThat(calls(first)).containsExactly("grow to 1", "remove new", "grow to 1");
            assertThat(calls(second)).containsExactly("remove old");
        }
    }

    @Test
    void aStateFolderOfTheReleasedVersionOpensWithItsPool(@TempDir Path state) throws IOException {
        String settings = """
                swell.management { enabled = true, port = 0 }
                swell.cluster.state-folder = "%s"
                swell.node-pools.general {
                  provider = "%s", provider-config.machines = "%s"
                  resources.cpu = 8, min-nodes = 1, max-nodes = 1, price-per-hour = 1, version = "1"
                }""".formatted(state, Printing.class.getName(), machines);
        Files.createFile(machines.resolve("starting"));
        try (FaultCluster cluster = new FaultCluster("pool-state-upgrade", settings)) {
            cluster.runFrom(ReleasedFaultNode.classPath());
            NodeProcess older = cluster.start("older", "controller, handle, replica");
            cluster.awaitReplicas(1, older);
            older.scale(4);
            older.awaitKept(state, ":scale:4:");
            older.awaitKept(state, "swell-node-pools");
            older.jvm().kill();

            // The new price is 0, so any cost is from the old state.
            cluster.addSettings("swell.node-pools.general.price-per-hour = 0");
            cluster.runFrom(ForkedJvmCommand.testsClassPath());
            NodeProcess newer = cluster.startAgain(older);
            cluster.awaitReplicas(4, newer);

            await().atMost(LONG).untilAsserted(() -> {
                JsonNode pool = newer.ask("GET", "/deployments", "").at("/nodes/pools/0");
                assertThat(pool.at("/nodes/0/id").asText()).isEqualTo("starting");
                assertThat(pool.at("/usage/paid/price").asDouble())
                        .as("cost in %s", pool)
                        .isPositive();
                assertThat(pool.has("roll"))
                        .as("a roll, though the version is the same")
                        .isFalse();
            });
            assertThat(calls(newer)).isEmpty();
        }
    }

    /** Asks for more replicas than the caller's node holds, and delivers the machine. */
    private NodeProcess grow(
            FaultCluster cluster, NodeProcess controller, int from, NodeProcess caller, String id, String classPath)
            throws IOException {
        caller.scale(12);
        controller.jvm().output().awaitFrom(from, "a request for a node", LONG, line -> line.contains(CALL + "grow"));
        Files.createFile(machines.resolve(id));
        cluster.runFrom(classPath);
        cluster.addSettings("swell.replica-host { pool = general, node-id = " + id + " }");
        NodeProcess node = cluster.start(id, "replica");
        cluster.addSettings("swell.replica-host { pool = \"\", node-id = \"\" }");
        cluster.awaitReplicas(12, caller);
        caller.awaitServedBy(node);
        return node;
    }

    private static void shrink(FaultCluster cluster, NodeProcess controller, NodeProcess caller, NodeProcess node) {
        caller.scale(4);
        controller.jvm().awaitLine(CALL + "remove " + node.name(), LONG);
        assertThat(node.hasRunningReplicas()).isFalse();
        node.jvm().terminate();
        node.jvm().awaitExit(LONG);
        cluster.awaitReplicas(4, caller);
    }

    private static List<String> calls(NodeProcess controller) {
        return controller.jvm().output().all().stream()
                .filter(line -> line.startsWith(CALL))
                .map(line -> line.substring(CALL.length()))
                .toList();
    }
}
