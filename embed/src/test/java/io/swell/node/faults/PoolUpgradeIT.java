package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.ForkedJvmCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool in the middle of an upgrade: its provider lists a node of the released version and a present one. */
class PoolUpgradeIT {

    /** The released version lacks the failure detector of the tests. */
    private static final String SLOW_MACHINE =
            FaultCluster.HEARTBEATS + "akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s";

    private static final String CALL = "the provider is to ";

    /** Lists the nodes that the test starts, and prints what it should do. */
    public static final class Printing implements NodeProvider {

        private final List<Node> nodes =
                new ArrayList<>(List.of(new Node("old", State.RUNNING), new Node("new", State.RUNNING)));

        public Printing(NodePoolConfig pool) {}

        @Override
        public NodeListing list() {
            return new NodeListing(nodes.size(), nodes);
        }

        @Override
        public void growTo(int count) {
            System.out.println(CALL + "grow to " + count);
        }

        @Override
        public void remove(String id) {
            nodes.removeIf(node -> node.id().equals(id));
            System.out.println(CALL + "remove " + id);
        }
    }

    @Test
    void onlyThePresentNodeIsRemovedAndNoCallFails(@TempDir Path folder) {
        try (FaultCluster cluster = new FaultCluster("pool-upgrade", SLOW_MACHINE)) {
            cluster.runFrom(ReleasedVersion.classPath());
            NodeProcess first = cluster.start("first", "controller");
            NodeProcess old = cluster.start("old", "handle, replica");
            cluster.runFrom(ForkedJvmCommand.testsClassPath());
            cluster.addSettings("swell.replica-host { pool = general, node-id = new }");
            NodeProcess present = cluster.start("new", "handle, replica");
            cluster.awaitReporting(old, present);
            old.scale(12);
            cluster.awaitReplicas(12, old);
            old.load(16);
            old.awaitServedBy(old, present); // under a controller that knows no pools

            cluster.addSettings(
                    """
                    swell.replica-host.pool = ""
                    swell.node-pools.general {
                      provider = "%s"
                      resources.cpu = 8, max-nodes = 4, spare = 0, keep-empty = 1s, start-timeout = 1s
                    }"""
                            .formatted(Printing.class.getName()));
            cluster.addSettings("swell.cluster.state-folder = \"" + folder + "\"");
            NodeProcess controller = cluster.start("controller", "controller, handle");
            cluster.awaitReporting(old, controller);
            // A node of the released version leaves without handing over what it has saved.
            controller.awaitKept(folder, "term controller ");
            controller.awaitKept(folder, ":scale:12:");
            first.jvm().terminate();
            old.awaitStatus(
                    old.now(),
                    "status of the present controller",
                    LONG,
                    status -> status.term() > 1 && status.running() == 12);
            old.scale(8);

            controller.jvm().awaitLine(CALL + "remove new", LONG);
            cluster.awaitReplicas(8, old);
            assertThat(present.hasRunningReplicas()).isFalse();
            Histories.hasNoFailure(old.stopLoad(LONG));
            assertThat(controller.jvm().output().all())
                    .filteredOn(line -> line.contains(CALL))
                    .containsExactly(CALL + "remove new");
        }
    }
}
