package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two rolls under load, with a kill of the controller. With {@code -Dswell.roll.job-seconds=300} the job takes five minutes. */
class RollIT {

    private static final Duration JOB = Duration.ofSeconds(Long.getLong("swell.roll.job-seconds", 0));

    /** A call ends once the file that it names exists. */
    private static final String HANDLER = """
            import java.nio.file.*;
            import java.util.concurrent.*;
            public class Job implements io.swell.replica.RequestHandler<String, String> {
                static final String RELEASE = "%s";
                public Job() {
                    if (RELEASE.equals("broken")) throw new IllegalStateException("this release cannot start");
                }
                public CompletionStage<String> handle(String end, io.swell.replica.RequestContext request) throws Exception {
                    Files.writeString(Path.of(end + ".begun"), "");
                    return CompletableFuture.supplyAsync(() -> {
                        while (!Files.exists(Path.of(end))) java.util.concurrent.locks.LockSupport.parkNanos(50_000_000);
                        return RELEASE;
                    }, task -> new Thread(task).start());
                }
            }""";

    /** Keeps its machines as files, which all controllers see and the test turns into processes. */
    public static final class InFolder implements NodeProvider {

        private final Path folder;

        public InFolder(NodePoolConfig pool) {
            this.folder = Path.of(pool.providerConfig().getString("folder"));
        }

        @Override
        public NodeListing list() {
            List<NodeListing.Node> nodes = new ArrayList<>();
            for (String id : machines(folder)) {
                if (!Files.exists(folder.resolve(id + ".removed"))) {
                    nodes.add(new NodeListing.Node(id, NodeListing.State.RUNNING));
                }
            }
            return new NodeListing(nodes.size(), nodes);
        }

        @Override
        public void growTo(int count) throws IOException {
            while (list().ordered() < count) {
                Files.createFile(folder.resolve("machine-" + machines(folder).size()));
            }
        }

        @Override
        public void remove(String id) throws IOException {
            Files.writeString(folder.resolve(id + ".removed"), "");
        }
    }

    @TempDir
    private Path folder;

    private final Map<String, NodeProcess> started = new HashMap<>();

    private static List<String> machines(Path folder) {
        List<String> ids = new ArrayList<>();
        while (Files.exists(folder.resolve("machine-" + ids.size()))) {
            ids.add("machine-" + ids.size());
        }
        return ids;
    }

    @Test
    void noCallFailsAndNoJobIsCutOff() throws IOException {
        String settings = """
                swell.management { enabled = true, port = 0 }
                swell.deployments.work { resources.cpu = 2, autoscaling { min-replicas = 2, max-replicas = 2 } }
                swell.deployments.job { handler = Job, replicas = 1, resources.cpu = 2, graceful-shutdown-timeout = 1s }
                swell.node-pools.general {
                  provider = "%s", provider-config.folder = "%s"
                  resources.cpu = 8, max-nodes = 3, spare = 0, poll-interval = 200ms
                }""".formatted(InFolder.class.getName(), folder);
        try (FaultCluster cluster = new FaultCluster("roll", settings).withSeedNodes(3)) {
            NodeProcess first = cluster.start("first", "controller");
            NodeProcess caller = cluster.start("caller", "controller, handle");
            NodeProcess third = cluster.start("third", "controller, handle");
            cluster.awaitReporting(caller, third);
            release(cluster, "one");
            awaitPool(cluster, caller, pool -> pool.at("/nodes/0/replicas").asInt() == 3);
            caller.load(4);
            CompletableFuture<String> job =
                    CompletableFuture.supplyAsync(() -> callJob(caller), task -> new Thread(task).start());
            await().atMost(LONG).until(() -> Files.exists(folder.resolve("end.begun")));
            long jobEndsNanos = System.nanoTime() + JOB.toNanos();

            release(cluster, "two");
            assertThat(caller.ask("POST", "/pools/general/roll", "").has("order"))
                    .isTrue();
            awaitPool(cluster, caller, pool -> started.size() == 2);
            first.jvm().kill();
            caller.awaitStatus(caller.now(), "status of the next controller", LONG, status -> status.term() > 1);
            awaitPool(
                    cluster,
                    caller,
                    pool -> pool.at("/roll/left").asInt() == 1
                            && pool.at("/nodes/0/why").asText().contains("to finish")
                            && System.nanoTime() - jobEndsNanos > 0);
            Files.createFile(folder.resolve("end"));
            assertThat(job).succeedsWithin(LONG).isEqualTo("one");
            awaitPool(cluster, caller, pool -> pool.has("name") && !pool.has("roll"));
            assertThat(callJob(caller)).isEqualTo("two");

            release(cluster, "broken");
            assertThat(caller.ask("POST", "/pools/general/roll", "").has("order"))
                    .isTrue();
            awaitPool(
                    cluster,
                    caller,
                    pool -> pool.at("/roll/why").asText().contains("this release cannot start")
                            && pool.at("/roll/stopped").asBoolean());
            assertThat(callJob(caller)).isEqualTo("two");
            Line.History calls = caller.stopLoad(LONG);
            FaultCluster.print("roll", calls.completed() + " calls, " + started.size() + " machines");
            Histories.hasNoFailure(calls);
        }
    }

    private String callJob(NodeProcess caller) {
        JsonNode answer = caller.ask("POST", "/deployments/job/call?timeout=30m", "\"" + folder.resolve("end") + "\"");
        return answer.path("response").asText(answer.toString());
    }

    /** Builds a jar, from which the next machines start. */
    private void release(FaultCluster cluster, String name) throws IOException {
        Path classes = Files.createDirectory(folder.resolve(name));
        Path source = Files.writeString(classes.resolve("Job.java"), HANDLER.formatted(name));
        String libraries = ForkedJvmCommand.testsClassPath();
        run("javac", "-proc:none", "-cp", libraries, source.toString());
        run("jar", "cf", classes + ".jar", "-C", classes.toString(), "Job.class");
        cluster.runFrom(classes + ".jar" + File.pathSeparator + libraries);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    /** Starts and ends the machines meanwhile. */
    private void awaitPool(FaultCluster cluster, NodeProcess asked, Predicate<JsonNode> wanted) {
        await().pollInSameThread()
                .atMost(LONG.plus(JOB))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    for (String id : machines(folder)) {
                        NodeProcess machine = started.computeIfAbsent(id, ordered -> {
                            cluster.addSettings("swell.replica-host { pool = general, node-id = " + id + " }");
                            return cluster.start(id, "replica");
                        });
                        if (Files.exists(folder.resolve(id + ".removed"))
                                && machine.jvm().isAlive()) {
                            machine.jvm().terminate();
                        }
                    }
                    JsonNode pool = asked.ask("GET", "/deployments", "").at("/nodes/pools/0");
                    assertThat(wanted.test(pool))
                            .as("the wanted state, in %s", pool)
                            .isTrue();
                });
    }
}
