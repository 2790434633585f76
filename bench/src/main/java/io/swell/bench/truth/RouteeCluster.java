package io.swell.bench.truth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A JVM with the callers and the controller, and one with the replicas. */
final class RouteeCluster implements AutoCloseable {

    static final int GOAL_MILLIS = 500;

    private static final int MAX_REPLICAS = 10;
    private static final int HEAP_MIB = 384;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param setting its {@code max-ongoing-requests} */
    record Deployment(String name, PlainActors routee, String setting) {}

    private final int management = BenchNode.freePort();
    private final Path logs;
    private final BenchCluster nodes;
    private final ChildJvm callers;
    private final ChildJvm replicas;

    RouteeCluster(List<Deployment> deployments, Path logs) {
        this.logs = logs;
        // The light compiler leaves the CPU to the load.
        List<String> options = List.of("-XX:TieredStopAtLevel=1");
        String config = configuration(deployments);
        nodes = new BenchCluster(RouteeNode.class, HEAP_MIB, options);
        String endpoint = "swell.management { enabled = true, port = " + management + " }";
        callers = nodes.start("callers", "controller, handle", config + endpoint, Duration.ZERO);
        replicas = nodes.start("replicas", "replica", config, Duration.ZERO);
    }

    /** The README's settings. The node offers room for all replicas, so that no deployment takes that of another. */
    private static String configuration(List<Deployment> deployments) {
        StringBuilder text = new StringBuilder(PlainActors.DISPATCHER + "\n");
        text.append("swell.replica-host.resources.cpu = " + MAX_REPLICAS * deployments.size() + "\n");
        for (Deployment each : deployments) {
            text.append("routees." + each.name() + " = " + each.routee() + "\n");
            text.append("swell.deployments." + each.name() + " { max-ongoing-requests = " + each.setting()
                    + ", autoscaling { max-replicas = " + MAX_REPLICAS + ", slo.wait = " + GOAL_MILLIS + "ms } }\n");
        }
        return text.toString();
    }

    String page() {
        return "http://127.0.0.1:" + management;
    }

    void awaitReplicas() {
        Rig.await("a replica of each deployment", Duration.ofSeconds(1), () -> {
            try {
                Map<String, JsonNode> all = statuses();
                return !all.isEmpty()
                        && all.values().stream()
                                .allMatch(each -> each.at("/observed/running").asInt() > 0);
            } catch (UncheckedIOException _) {
                return false; // no controller answers yet
            }
        });
    }

    /** @param arrivals in milliseconds from now */
    void load(Deployment deployment, int workMillis, List<Integer> arrivals) {
        callers.ask("load", Map.of("name", deployment.name(), "millis", workMillis, "arrivals", arrivals));
    }

    /** Of the calls that have ended, in that order, and in milliseconds. */
    List<Integer> waits(Deployment deployment) {
        List<Integer> waits = new ArrayList<>();
        callers.ask("waits", Map.of("name", deployment.name())).path("millis").forEach(each -> waits.add(each.asInt()));
        return waits;
    }

    /** By the deployment's name. */
    Map<String, JsonNode> statuses() {
        Map<String, JsonNode> statuses = new HashMap<>();
        try {
            JSON.readTree(get("/deployments"))
                    .path("deployments")
                    .forEach(each -> statuses.put(each.path("name").asText(), each));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return statuses;
    }

    /** The counters of the callers' node at one moment. */
    record Counters(String text) {

        double of(String metric, Deployment deployment) {
            return text.lines()
                    .filter(line ->
                            line.startsWith(metric + "{") && line.contains("deployment=\"" + deployment.name() + "\""))
                    .mapToDouble(ShopPods::valueOf)
                    .sum();
        }
    }

    Counters counters() throws IOException {
        return new Counters(get("/metrics"));
    }

    private String get(String path) throws IOException {
        try (InputStream body = URI.create(page() + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        try (nodes) {
            Files.copy(callers.log(), logs.resolve("callers.log"));
            Files.copy(replicas.log(), logs.resolve("replicas.log"));
        } catch (IOException e) {
            throw new BenchFailure("cannot keep the logs: " + e, e);
        }
    }
}
