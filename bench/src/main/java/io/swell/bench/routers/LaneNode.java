package io.swell.bench.routers;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.node.NodeMain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A JVM that carries out the commands of {@link LaneDriver}. */
public final class LaneNode {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ActorSystem system;
    private final Map<String, LaneActors> actors = new HashMap<>();
    private final Map<String, List<ActorRef<LaneMessage>>> routers = new HashMap<>();
    private final Map<String, LaneCallers> latest = new HashMap<>();

    private LaneNode(ActorSystem system) {
        this.system = system;
    }

    public static void main(String[] arguments) {
        new LaneNode(ActorSystem.create(
                        NodeMain.SYSTEM_NAME,
                        BenchNode.config(
                                Integer.parseInt(arguments[0]),
                                Integer.parseInt(arguments[1]),
                                arguments[2],
                                arguments[3])))
                .serve();
    }

    private void serve() {
        new ChildCommands()
                .on("host", silent(this::host))
                .on("open", silent(this::open))
                .on(
                        "send",
                        silent(it -> newLoad(it)
                                .send(
                                        JSON.convertValue(it.path("load"), LaneCallers.OpenLoad.class),
                                        it.path("seed").asLong())))
                .on(
                        "saturate",
                        silent(it ->
                                newLoad(it).saturate(JSON.convertValue(it.path("load"), LaneCallers.ClosedLoad.class))))
                .on(
                        "stream",
                        silent(it -> newLoad(it).stream(
                                of(it, actors).flow(of(it, routers).getFirst()),
                                it.path("elements").asInt(),
                                it.path("seconds").asDouble())))
                .on("actors", it -> of(it, actors).counts())
                .on("callers", it -> of(it, latest).counts())
                .on("waits", it -> Map.of("nanos", of(it, latest).waitNanos()))
                .serve();
    }

    private void host(JsonNode command) {
        NodeBuilder node = Swell.node(Adapter.toTyped(system));
        int number = command.path("node").asInt();
        for (RouterLane lane : JSON.convertValue(command.path("lanes"), RouterLane[].class)) {
            LaneActors own = new LaneActors(lane, system);
            actors.put(lane.name(), own);
            if (lane.hosts().contains(number)) {
                own.host(node, number);
            }
        }
        node.start();
    }

    private void open(JsonNode command) {
        LaneActors own = of(command, actors);
        int count = command.path("routers").asInt();
        routers.put(
                command.path("lane").asText(),
                count == 1
                        ? List.of(own.spawnRouter())
                        : Stream.generate(own::spawnOneOfManyRouters)
                                .limit(count)
                                .toList());
    }

    private LaneCallers newLoad(JsonNode command) {
        LaneCallers callers = new LaneCallers(system, of(command, routers));
        latest.put(command.path("lane").asText(), callers);
        return callers;
    }

    private static <T> T of(JsonNode command, Map<String, T> byLane) {
        return Objects.requireNonNull(byLane.get(command.path("lane").asText()));
    }

    private static Function<JsonNode, Map<String, ?>> silent(Consumer<JsonNode> action) {
        return command -> {
            action.accept(command);
            return Map.of();
        };
    }
}
