package io.swell.bench.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.jvm.ChildJvm;
import io.swell.node.NodeMain;
import io.swell.service.Key;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;

/**
 * Main class of a node that serves and calls a {@link Search}. The first node runs the controller.
 *
 * <p>Arguments: own port, port of the first node, a resource that it has, and HOCON with all deployments.
 */
public final class ServiceNode {

    /** Nested, since a top-level interface in a package of Swell counts as one of Swell's own. */
    public interface Search {

        /** Takes so long, and tells where it ran. */
        Found find(@Key String tenant, int millis) throws InterruptedException;

        Flow.Publisher<Token> summarize(Query query);

        record Found(String replica, boolean wasLoaded) {}

        /** Asks for so many tokens of so many characters, and perhaps an error after the last one. */
        record Query(int tokens, int characters, boolean fails) {}

        record Token(int number, String text) {}
    }

    private static final int HEAP_MEBIBYTES = 256;

    private final Swell swell;
    private final Map<String, Search> clients = new HashMap<>();
    private final List<TokenReader> readers = new ArrayList<>();
    private CompletableFuture<?> calls = CompletableFuture.completedFuture(List.of());

    private ServiceNode(int port, int firstPort, String resource, String deployments) {
        String roles = (port == firstPort ? "controller, " : "") + "handle, replica";
        String settings =
                """
                swell.management.enabled = false
                swell.replica-host.resources.%s = 1
                swell.deployment-defaults.handler = "%s"
                """
                        .formatted(resource, CountingSearch.class.getName());
        swell = Swell.get(NodeMain.start(BenchNode.config(port, firstPort, roles, settings + deployments)));
    }

    static ChildJvm start(String name, int port, int firstPort, String resource, String deployments) {
        return ChildJvm.start(
                name,
                ServiceNode.class,
                HEAP_MEBIBYTES,
                List.of("-XX:TieredStopAtLevel=1"),
                Integer.toString(port),
                Integer.toString(firstPort),
                resource,
                deployments);
    }

    public static void main(String[] arguments) {
        ServiceNode node = new ServiceNode(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3]);
        new ChildCommands()
                .on("open", node::open)
                .on("request", node::request)
                .on("cancel", none -> node.cancel())
                .on("streams", none -> node.streams())
                .on("probe", node::probe)
                .on("load", node::load)
                .on("done", none -> Map.of("done", node.calls.isDone()))
                .on("answers", none -> Map.of("answers", node.calls.join()))
                .on("apply", node::apply)
                .on("running", none -> node.running())
                .serve();
    }

    private Search client(JsonNode command) {
        return clients.computeIfAbsent(command.get("deployment").asText(), name -> swell.client(name, Search.class));
    }

    /** Opens streams in place of the earlier ones. */
    private Map<String, ?> open(JsonNode command) {
        Search.Query query = new Search.Query(
                command.get("tokens").asInt(),
                command.get("characters").asInt(),
                command.get("fails").asBoolean());
        readers.clear();
        for (int i = 0; i < command.get("streams").asInt(); i++) {
            TokenReader reader = new TokenReader();
            readers.add(reader);
            client(command).summarize(query).subscribe(reader);
        }
        return Map.of();
    }

    private Map<String, ?> request(JsonNode command) {
        readers.forEach(
                reader -> reader.subscription().request(command.get("tokens").asLong()));
        return Map.of();
    }

    private Map<String, ?> cancel() {
        readers.forEach(reader -> reader.subscription().cancel());
        return Map.of();
    }

    private Map<String, ?> streams() {
        List<String> ends = readers.stream()
                .map(TokenReader::end)
                .filter(end -> !end.isEmpty())
                .toList();
        return Map.of(
                "begun", readers.stream().filter(reader -> reader.tokens() > 0).count(),
                "ended", ends.size(),
                "ends", ends.stream().distinct().limit(3).toList(),
                "read", readers.stream().mapToLong(TokenReader::tokens).sum(),
                "published", CountingSearch.PUBLISHED.get());
    }

    /** Begins to call the first keys, one after another; the answers are their replicas. */
    private Map<String, ?> probe(JsonNode command) {
        Search search = client(command);
        calls = CompletableFuture.supplyAsync(
                () -> IntStream.range(0, command.get("keys").asInt())
                        .mapToObj(key -> KeyedLoad.find(search, key, 0).replica())
                        .toList());
        return Map.of();
    }

    private Map<String, ?> load(JsonNode command) {
        calls = KeyedLoad.start(
                client(command),
                command.get("perSecond").asDouble(),
                command.get("hotShare").asDouble(),
                Duration.ofSeconds(command.get("seconds").asLong()));
        return Map.of();
    }

    private Map<String, ?> apply(JsonNode command) {
        var applied = swell.deployments()
                .apply(
                        command.get("deployment").asText(),
                        ConfigFactory.parseString(command.get("config").asText()));
        return Map.of("version", applied.toCompletableFuture().join());
    }

    /** Replicas of all deployments; 0 while no controller answers. */
    private Map<String, ?> running() {
        var running = swell.status(Duration.ofSeconds(2))
                .thenApply(status -> status.deployments().stream()
                        .mapToInt(DeploymentStatus::running)
                        .sum())
                .exceptionally(noController -> 0);
        return Map.of("running", running.toCompletableFuture().join());
    }
}
