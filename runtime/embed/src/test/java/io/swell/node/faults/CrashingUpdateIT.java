package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An update ends the only node, and with it the controller, in each of its starts. A supervisor restarts the node. */
public class CrashingUpdateIT {

    /** Ends its JVM, as a native library may, once the file of its {@code handler-config} exists. */
    public static final class Aborting implements RequestHandler<String, String> {

        public Aborting(ReplicaContext replica) {
            await().atMost(LONG)
                    .until(() -> Files.deleteIfExists(Path.of(replica.config().getString("file"))));
            Runtime.getRuntime().halt(134);
        }

        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    @TempDir
    private Path folder;

    @Test
    void theUpdateIsTakenBackAfterThreeLostStarts() throws IOException {
        String settings = "swell { cluster.state-folder = \"" + folder
                + "\", management { enabled = true, port = 0, controller-timeout = 30s } }";
        try (FaultCluster cluster = new FaultCluster("crashing-update", settings).withSeedNodes(1)) {
            NodeProcess node = cluster.start("only", "controller, handle, replica");
            cluster.awaitReplicas(1, node);
            Path trigger = folder.resolve("abort");
            node.ask(
                    "PUT",
                    "/deployments/work",
                    Json.MAPPER.writeValueAsString(Map.of(
                            "handler",
                            Aborting.class.getName(),
                            "handler-config",
                            Map.of("file", trigger.toString()))));
            for (String saved : List.of("Aborting", "swell-crashes", "swell-crashes")) {
                node.awaitKept(folder, saved);
                Files.createFile(trigger);
                assertThat(node.jvm().awaitExit(LONG)).isEqualTo(134);
                node = cluster.startAgain(node);
            }

            cluster.awaitReplicas(1, node);
            assertThat(node.ask("GET", "/deployments/work", "")
                            .at("/applied/why")
                            .asText())
                    .startsWith("it is suspected of crashing nodes: 3 nodes were lost while it started");
        }
    }
}
