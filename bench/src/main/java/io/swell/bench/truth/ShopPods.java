package io.swell.bench.truth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.CpuLimit;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.RabbitBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The shop in JVMs with half a CPU each, and its callers in another. Swell is asked only as an operator would. */
final class ShopPods implements AutoCloseable {

    static final int HEAP_MIB = 300;
    private static final int GOAL_MILLIS = 500;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ShopBuild build;
    private final WayIn way;
    private final String database;
    private final Path folder;
    private final int callersPort = FreePorts.one();
    private final int seedPort = FreePorts.one();
    private final List<Integer> managementPorts = new ArrayList<>();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final List<CpuLimit> limits = new CopyOnWriteArrayList<>();
    private volatile @Nullable RabbitBroker broker;

    /** @param folder for the logs */
    ShopPods(ShopBuild build, WayIn way, String database, Path folder) {
        this.build = build;
        this.way = way;
        this.database = database;
        this.folder = folder;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** @param settings Spring properties that differ from the application's own */
    void start(int nodes, int heapMib, Map<String, Object> settings) throws IOException {
        RabbitBroker rabbit =
                way == WayIn.LISTENER ? new RabbitBroker(Files.createDirectory(folder.resolve("broker"))) : null;
        broker = rabbit;
        int brokerPort = rabbit == null ? 0 : rabbit.port();
        List<Integer> ports = FreePorts.several(nodes);
        for (int port : ports) {
            launchNode(port, brokerPort, heapMib, settings);
        }
        await(() -> status().path("observed").path("running").asInt() > 0);
        managementPorts.forEach(port -> await(() -> ask(port, "/ready").statusCode() == 200));
        startCallers(
                switch (way) {
                    case ACTOR -> List.of(seedPort);
                    case WORKER -> List.of(database);
                    case LISTENER -> List.of(brokerPort);
                    default -> ports;
                });
    }

    private void launchNode(int port, int brokerPort, int heapMib, Map<String, Object> settings) throws IOException {
        Map<String, Object> all = settingsOf(port, brokerPort);
        all.putAll(settings);
        List<String> command = build.java(
                way, "ShopApplication", "-Xms" + heapMib + "m", "-Xmx" + heapMib + "m", "-XX:ActiveProcessorCount=1");
        all.forEach((key, value) -> command.add("--" + key + "=" + value));
        launch(command, "shop-" + port, 0.5);
    }

    /** Starts a further node of a server. The result is complete when that gets requests, which is after the earlier ones do. */
    CompletableFuture<Void> addNode(CompletableFuture<Void> earlier) throws IOException {
        int port = FreePorts.one();
        launchNode(port, 0, HEAP_MIB, Map.of());
        int management = managementPorts.getLast();
        return earlier.thenRunAsync(() -> {
            await(() -> ask(management, "/ready").statusCode() == 200);
            ask(callersPort, "/add?" + port);
        });
    }

    /** Stops the node that was added last. */
    void removeNode() {
        ask(callersPort, "/remove");
        managementPorts.removeLast();
        Rig.sleep(Duration.ofSeconds(1)); // for requests on their way
        Process node = processes.getLast();
        node.destroy();
        node.onExit().join();
        processes.remove(node);
    }

    /** From now on, the first node gets all requests. */
    void stick() {
        ask(callersPort, "/stick");
    }

    /** The gauge that an HPA follows. */
    int wantedNodes() {
        return ask(managementPorts.getFirst(), "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("swell_nodes_wanted"))
                .mapToInt(line -> (int) valueOf(line))
                .max()
                .orElse(1);
    }

    private Map<String, Object> settingsOf(int port, int brokerPort) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("akka.remote.artery.canonical.port", managementPorts.isEmpty() ? seedPort : FreePorts.one());
        all.put("akka.cluster.seed-nodes", "akka://swell@127.0.0.1:" + seedPort);
        all.put("swell.cluster.state-folder", folder.resolve("state-" + port));
        all.put("swell.management.port", newManagementPort());
        all.put("server.port", port);
        all.put("server.http2.enabled", way == WayIn.MVC_H2C);
        all.put("spring.profiles.active", way.profile);
        all.put("spring.threads.virtual.enabled", way == WayIn.VIRTUAL);
        all.put("spring.datasource.url", database);
        all.put(
                "spring.r2dbc.url",
                database.replaceFirst("jdbc:postgresql://(.*)\\?.*user=(\\w+).*", "r2dbc:postgresql://$2@$1"));
        all.put("spring.rabbitmq.addresses", "127.0.0.1:" + brokerPort);
        all.put("shop.partner", "http://127.0.0.1:" + callersPort);
        return all;
    }

    private int newManagementPort() {
        int port = FreePorts.one();
        managementPorts.add(port);
        return port;
    }

    private void startCallers(List<?> addresses) throws IOException {
        // A handle counts its calls on its own node.
        int management = way == WayIn.ACTOR ? newManagementPort() : 0;
        List<String> command = build.java(way, "Callers", "-Xmx200m", "-Dmanagement=" + management);
        command.addAll(List.of(Integer.toString(callersPort), way.protocol));
        addresses.forEach(address -> command.add(address.toString()));
        launch(command, "callers-" + callersPort, 2);
        await(() -> ask(callersPort, "/sleep?0").statusCode() == 200);
    }

    private void launch(List<String> command, String name, double cpus) throws IOException {
        CpuLimit limit = CpuLimit.create("swell-truth-" + name);
        limits.add(limit);
        limit.set(cpus);
        processes.add(new ProcessBuilder(limit.around(command))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start());
    }

    private void await(BooleanSupplier condition) {
        for (long end = System.nanoTime() + PATIENCE.toNanos(); ; Rig.sleep(Duration.ofSeconds(1))) {
            BenchFailure.unless(
                    System.nanoTime() - end < 0 && processes.stream().allMatch(Process::isAlive),
                    "a JVM did not start; see " + folder);
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (CompletionException _) {
                // it does not listen yet
            }
        }
    }

    /** Returns each request's delay by its caller's clock, in milliseconds. The times of arrival are the same in each run. */
    CompletableFuture<List<Long>> send(List<Trouble.Requests> load) {
        Random random = new Random(1);
        StringBuilder plan = new StringBuilder();
        for (Trouble.Requests each : load) {
            random.ints(
                            Math.round(each.perSecond() * (each.toSecond() - each.fromSecond())),
                            1_000 * each.fromSecond(),
                            1_000 * each.toSecond())
                    .forEach(at -> plan.append(
                            at + " " + each.page() + " " + each.millis() + " " + each.usualMillis() + "\n"));
        }
        return HTTP.sendAsync(
                        request(callersPort, "/load")
                                .POST(HttpRequest.BodyPublishers.ofString(plan.toString()))
                                .build(),
                        BodyHandlers.ofString())
                .thenApply(answer -> answer.body()
                        .lines()
                        .map(line -> {
                            BenchFailure.unless(!line.startsWith("failed"), "a request " + line);
                            return Long.valueOf(line);
                        })
                        .toList());
    }

    void sendOne(String page, int millis) {
        send(List.of(new Trouble.Requests(page, millis, millis, 1, 0, 1))).join();
    }

    static double percentLate(List<Long> delays) {
        return 100.0
                * (double)
                        delays.stream().filter(millis -> millis > GOAL_MILLIS).count()
                / delays.size();
    }

    JsonNode status() {
        try {
            return new ObjectMapper()
                    .readTree(
                            ask(managementPorts.getFirst(), "/deployments/shop").body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The sum of a counter over all nodes. */
    double count(String metric) {
        return managementPorts.stream()
                .flatMap(port -> ask(port, "/metrics").body().lines())
                .filter(line -> line.startsWith(metric + "{"))
                .mapToDouble(ShopPods::valueOf)
                .sum();
    }

    static double valueOf(String metric) {
        return Double.parseDouble(metric.substring(metric.lastIndexOf(' ')));
    }

    private static HttpResponse<String> ask(int port, String path) {
        return HTTP.sendAsync(request(port, path).build(), BodyHandlers.ofString())
                .join();
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(PATIENCE);
    }

    @Override
    public synchronized void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        Optional.ofNullable(broker).ifPresent(RabbitBroker::close);
        broker = null;
        try {
            for (CpuLimit limit : limits) {
                limit.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
