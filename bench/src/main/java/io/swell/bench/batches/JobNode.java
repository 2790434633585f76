package io.swell.bench.batches;

import akka.cluster.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.ChildCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The program of each node. The first obeys the bench, and gets its configuration as its argument. The others
 * tell the bench about themselves in files, named by their process id.
 */
public final class JobNode {

    static final String WAY = "bench.way";
    static final String FOLDER = "bench.folder";
    static final String VERBOSE = "bench.verbose";

    /** The file with the {@code nanoTime} at which a node has joined. */
    static final String JOINED = ".joined";

    /** The same for the beginning of its first job. */
    static final String WORKED = ".worked";

    /** The second argument of a node that the bench has launched to join the first. */
    static final String JOINS = "joins";

    /** The file with its replicas and running jobs; only with {@link #VERBOSE}. */
    static final String USE = ".use";

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(10);

    private final JobWay way = JobWay.valueOf(System.getProperty(WAY));
    private JobSender sender = new JobSender(List.of());
    private @Nullable Swell swell;

    private JobNode() {}

    public static void main(String[] arguments) {
        JobNode node = new JobNode();
        if (Swell.isPoolProcess()) {
            System.setOut(System.err); // it has inherited the stream of the first node's answers
            node.join(Swell.node());
            return;
        }
        if (List.of(arguments).contains(JOINS)) {
            node.join(Swell.node(ConfigFactory.parseString(arguments[0])));
            return;
        }
        new ChildCommands()
                .on("join", command -> node.join(Swell.node(ConfigFactory.parseString(arguments[0]))))
                .on("plan", node::plan)
                .on("begin", command -> node.begin())
                .on("progress", command -> node.sender.progress())
                .on("status", command -> node.status())
                .on("stop", command -> node.stop())
                .on("results", command -> node.sender.results())
                .serve();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it runs until the JVM ends
    private Map<String, ?> join(NodeBuilder builder) {
        JobCode.FIRST_JOB.thenAccept(began -> write(WORKED, began.toString()));
        swell = JobCode.register(way, builder).start();
        CompletableFuture<Long> joined = new CompletableFuture<>();
        Cluster.get(swell.system()).registerOnMemberUp(() -> joined.complete(System.nanoTime()));
        write(JOINED, joined.join().toString());
        if (Boolean.getBoolean(VERBOSE)) {
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleAtFixedRate(
                            () -> write(USE, JobCode.replicas() + " " + JobCode.running()), 0, 1, TimeUnit.SECONDS);
        }
        return Map.of();
    }

    /** Each job is an array of the components of {@link Job}. */
    private Map<String, ?> plan(JsonNode command) {
        List<Job> jobs = new ArrayList<>();
        for (JsonNode job : command.path("jobs")) {
            jobs.add(new Job(
                    job.get(0).asDouble(),
                    job.get(1).asDouble(),
                    job.get(2).asDouble(),
                    job.get(3).asInt(),
                    job.get(4).asBoolean()));
        }
        sender = new JobSender(jobs);
        return Map.of();
    }

    private Map<String, ?> begin() {
        return Map.of("nanoTime", sender.begin(JobCode.sender(way, Objects.requireNonNull(swell), sender::ended)));
    }

    private Map<String, ?> stop() {
        sender.stop();
        return Map.of();
    }

    private Map<String, ?> status() {
        return Map.of(
                "words",
                Objects.requireNonNull(swell)
                        .status(STATUS_TIMEOUT)
                        .thenApply(
                                status -> Timeline.status(status.deployments().getFirst()))
                        .exceptionally(failure -> "no status: " + failure)
                        .toCompletableFuture()
                        .join());
    }

    private static void write(String ending, String text) {
        Path file = Path.of(System.getProperty(FOLDER), ProcessHandle.current().pid() + ending);
        try {
            Files.move(Files.writeString(Path.of(file + ".new"), text), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
