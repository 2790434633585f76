package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.input.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node records a small load, and the simulator replays it. */
class RecordingNodeTest {

    private static final int REQUESTS = 120;

    /** Answers after 50 ms. */
    public static final class Slow implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return new CompletableFuture<String>().completeOnTimeout(request + "!", 50, TimeUnit.MILLISECONDS);
        }
    }

    @TempDir
    private Path folder;

    private Config config(Path file) {
        return NodeMain.withDefaults(ConfigFactory.parseMap(
                        Map.of("swell.recorder.file", file.toString(), "swell.recorder.interval", "200ms"))
                .withFallback(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.deployments.slow {
                  handler = "io.swell.cli.RecordingNodeTest$Slow"
                  autoscaling { min-replicas = 1, max-replicas = 3 }
                }
                """)));
    }

    private void serve(Path file) throws Exception {
        ActorSystem<Void> system = NodeMain.start(config(file));
        try {
            DeploymentHandle<String, String> slow = Swell.get(system).handle("slow", String.class, String.class);
            List<CompletableFuture<String>> answers = new ArrayList<>();
            for (int i = 0; i < REQUESTS; i++) {
                answers.add(slow.call("hello").toCompletableFuture());
            }
            for (CompletableFuture<String> answer : answers) {
                assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo("hello!");
            }
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    private String simulate(Path... files) throws IOException {
        Path config = Files.writeString(folder.resolve("d.conf"), "slow { autoscaling { max-replicas = 3 } }");
        Object[] paths = Stream.concat(Stream.of("--config", config, "--trace"), Stream.of(files))
                .toArray();
        return CommandRun.of("simulate --cold-start 1s --slo 500ms --warm-replicas 1", paths)
                .output();
    }

    @Test
    void theSimulatorReplaysTheRequestsThatANodeRecorded() throws Exception {
        Path file = folder.resolve("load.rec");

        serve(file);
        assertThat(simulate(file)).contains("load.rec: " + REQUESTS + " requests in ");

        serve(file);
        assertThat(simulate(file)).as("appended to").contains("load.rec: " + 2 * REQUESTS + " requests in ");
    }

    @Test
    void aNodeDoesNotStartIfItsRecordingCannotBeWritten() {
        Path file = folder.resolve("no/such/folder/load.rec");

        assertThatThrownBy(() -> NodeMain.start(config(file)))
                .isInstanceOf(BadInput.class)
                .hasMessageStartingWith("swell.recorder.file must be a file that can be written, was: ");
    }

    @Test
    void aNodeDoesNotStartOrOverwriteAFileThatIsNoRecording() throws IOException {
        Path file = Files.writeString(folder.resolve("notes.txt"), "dear diary");

        assertThatThrownBy(() -> NodeMain.start(config(file)))
                .isInstanceOf(BadInput.class)
                .hasMessage("swell.recorder.file: " + file + " must be a recording or a file that does not exist");
        assertThat(Files.readString(file)).isEqualTo("dear diary");
    }
}
