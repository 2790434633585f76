package io.swell.bench.routers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.node.NodeMain;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The JVM of {@link CallBatchRows}. Its actors and its service sleep for as many milliseconds as they are told. */
public final class BatchNode {

    /** The service. */
    public interface Sleeper {
        int sleep(int millis);
    }

    record Sleep(int millis, ActorRef<Integer> replyTo) {}

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Map<String, IntFunction<CompletionStage<Integer>>> callers = new HashMap<>();

    private BatchNode(ActorSystem<Void> system) {
        NodeBuilder node = Swell.node(system);
        for (CallBatchRows.Peer peer : CallBatchRows.PEERS) {
            if (peer.isService()) {
                node.service(peer.name(), Sleeper.class, replica -> BatchNode::sleep);
            } else {
                node.handler(
                        peer.name(),
                        replica -> RequestHandler.ofBehavior(Integer.class, Integer.class, sleeper(), Sleep::new));
            }
        }
        Swell swell = node.start();
        CallBatchRows.PEERS.forEach(peer ->
                callers.put(peer.name(), peer.isService() ? client(swell, peer.name()) : handle(swell, peer.name())));
        ActorRef<Sleep> pool = system.systemActorOf(
                Routers.pool(CallBatchRows.MOST_REPLICAS, sleeper())
                        .withRouteeProps(DispatcherSelector.fromConfig("sleeping")),
                CallBatchRows.POOL,
                Props.empty());
        callers.put(
                CallBatchRows.POOL,
                millis -> AskPattern.ask(pool, replyTo -> new Sleep(millis, replyTo), TIMEOUT, system.scheduler()));
    }

    public static void main(String[] arguments) {
        BatchNode node = new BatchNode(Adapter.toTyped(akka.actor.ActorSystem.create(
                NodeMain.SYSTEM_NAME,
                BenchNode.config(
                        Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3]))));
        new ChildCommands().on("batch", node::batch).serve();
    }

    private static int sleep(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return millis;
    }

    private static Behavior<Sleep> sleeper() {
        return Behaviors.receiveMessage(job -> {
            job.replyTo().tell(sleep(job.millis()));
            return Behaviors.same();
        });
    }

    private static IntFunction<CompletionStage<Integer>> client(Swell swell, String name) {
        Sleeper client = swell.client(name, Sleeper.class);
        return millis -> CompletableFuture.supplyAsync(() -> client.sleep(millis), call -> new Thread(call).start());
    }

    private static IntFunction<CompletionStage<Integer>> handle(Swell swell, String name) {
        ActorSystem<?> system = swell.system();
        ActorRef<ActorHandle<Integer, Integer>> handle =
                system.systemActorOf(swell.handleBehavior(name, Integer.class, Integer.class), name, Props.empty());
        CallOptions options = CallOptions.idempotent().withTimeout(TIMEOUT);
        return millis -> AskPattern.askWithStatus(
                handle, replyTo -> new ActorHandle.Call<>(millis, options, replyTo), TIMEOUT, system.scheduler());
    }

    private Map<String, ?> batch(JsonNode command) {
        var caller = Objects.requireNonNull(callers.get(command.path("peer").asText()));
        long began = System.nanoTime();
        IntStream.range(0, command.path("calls").asInt())
                .mapToObj(call -> caller.apply(command.path("millis").asInt()).toCompletableFuture())
                .toList()
                .forEach(CompletableFuture::join);
        return Map.of("seconds", (System.nanoTime() - began) / 1e9);
    }
}
