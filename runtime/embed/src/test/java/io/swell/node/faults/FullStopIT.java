package io.swell.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All JVMs are killed at once, and the first seed node restarts late, or without its saved state. */
class FullStopIT {

    private static final String ALL_ROLES = "controller, handle, replica";

    @TempDir
    private Path folder;

    @Test
    void theOtherNodesFormAClusterAndRestoreTheManualScale() {
        String settings = "swell.cluster.state-folder = \"" + folder + "\"";
        try (FaultCluster cluster = new FaultCluster("full-stop", settings).withSeedNodes(3)) {
            NodeProcess first = cluster.start("first", ALL_ROLES);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            NodeProcess third = cluster.start("third", ALL_ROLES);
            cluster.awaitReporting(third, second, first);
            cluster.awaitReplicas(1, third); // until then, orders are refused
            third.scale(4);
            cluster.awaitReplicas(4, third);
            second.awaitKept(folder, ":scale:4:");
            List.of(first, second, third).forEach(node -> node.jvm().kill());

            long startedAt = System.currentTimeMillis();
            NodeProcess secondAgain = cluster.startAgain(second);
            NodeProcess thirdAgain = cluster.startAgain(third);
            cluster.awaitReplicas(4, thirdAgain, secondAgain);
            FaultCluster.print(
                    "kill -9 of all, the first seed node missing",
                    "the ordered replicas run again after %d ms".formatted(System.currentTimeMillis() - startedAt));

            NodeProcess firstAgain = cluster.startAgain(first);
            cluster.awaitReporting(thirdAgain, firstAgain);
            assertThat(thirdAgain.statuses(0))
                    .allSatisfy(status -> assertThat(status.target())
                            .as("target: " + status.decisions())
                            .isEqualTo(4));
        }
    }

    @Test
    void theManualScaleIsRestoredFromTheSecondNodeIfTheFirstLostItsState() throws IOException {
        String settings = "swell.cluster.state-folder = \"" + folder + "\"";
        try (FaultCluster cluster = new FaultCluster("lost-disk", settings).withSeedNodes(2)) {
            NodeProcess first = cluster.start("first", ALL_ROLES);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            cluster.awaitReporting(second, first);
            cluster.awaitReplicas(1, second);
            second.scale(4);
            cluster.awaitReplicas(4, second);
            second.awaitKept(folder, ":scale:4:");
            List.of(first, second).forEach(node -> node.jvm().kill());
            Files.deleteIfExists(folder.resolve("node-" + first.port() + ".state"));

            NodeProcess firstAgain = cluster.startAgain(first);
            cluster.awaitReplicas(1, firstAgain);
            NodeProcess secondAgain = cluster.startAgain(second);

            cluster.awaitReplicas(4, firstAgain, secondAgain);
        }
    }

    /** The second node has the latest order, but the first one starts first and forms the cluster. */
    @Test
    void theLatestManualScaleIsRestoredAfterTheNodesStoppedOneAfterAnother() {
        String settings = "swell.cluster.state-folder = \"" + folder + "\"";
        try (FaultCluster cluster = new FaultCluster("one-by-one", settings).withSeedNodes(2)) {
            NodeProcess first = cluster.start("first", ALL_ROLES);
            NodeProcess second = cluster.start("second", ALL_ROLES);
            cluster.awaitReporting(second, first);
            cluster.awaitReplicas(1, second);
            stop(first);
            cluster.awaitReplicas(1, second);
            second.scale(4);
            cluster.awaitReplicas(4, second);
            second.awaitKept(folder, ":scale:4:");
            stop(second);

            NodeProcess firstAgain = cluster.startAgain(first);
            cluster.awaitReplicas(1, firstAgain);
            NodeProcess secondAgain = cluster.startAgain(second);

            cluster.awaitReplicas(4, firstAgain, secondAgain);
            secondAgain.scale(2);
            cluster.awaitReplicas(2, firstAgain, secondAgain);
            secondAgain.awaitKept(folder, ":scale:2:");
        }
    }

    private static void stop(NodeProcess node) {
        node.jvm().terminate();
        node.jvm().awaitExit(Duration.ofMinutes(3));
    }
}
