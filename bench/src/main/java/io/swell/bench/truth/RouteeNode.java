package io.swell.bench.truth;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.ActorHandle;
import io.swell.node.NodeMain;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One of the two JVMs of {@link RouteeCluster}. Arguments: its port, the seed's port, its roles, and its configuration, in which {@code
 * routees} names the {@link PlainActors} of each deployment.
 */
public final class RouteeNode {

    /** The wait of a call that has failed. */
    static final int FAILED = Integer.MAX_VALUE;

    /** Longer than a call's own timeout. */
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(70);

    private sealed interface Command {}

    private record Send(int millis) implements Command {}

    private record Ended(int waitMillis) implements Command {}

    private RouteeNode() {}

    public static void main(String[] arguments) {
        Config config = BenchNode.config(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3]);
        NodeBuilder node = Swell.node(ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM_NAME, config));
        config.getObject("routees")
                .forEach((name, kind) -> node.handler(
                        name,
                        replica -> RequestHandler.ofBehavior(
                                Integer.class,
                                Integer.class,
                                PlainActors.valueOf(kind.unwrapped().toString()).create(),
                                PlainActors.Work::new)));
        Swell swell = node.start();
        Map<String, Queue<Integer>> waits = new ConcurrentHashMap<>();
        new ChildCommands()
                .on("load", load -> {
                    send(swell, load, waits.computeIfAbsent(name(load), _ -> new ConcurrentLinkedQueue<>()));
                    return Map.of();
                })
                .on(
                        "waits",
                        of -> Map.of(
                                "millis", List.copyOf(waits.getOrDefault(name(of), new ConcurrentLinkedQueue<>()))))
                .serve();
    }

    private static String name(JsonNode command) {
        return command.path("name").asText();
    }

    private static void send(Swell swell, JsonNode load, Queue<Integer> waits) {
        ActorSystem<?> system = swell.system();
        ActorRef<Command> caller = system.systemActorOf(caller(swell, name(load), waits), name(load), Props.empty());
        Send send = new Send(load.path("millis").asInt());
        for (JsonNode arrival : load.path("arrivals")) {
            system.scheduler()
                    .scheduleOnce(
                            Duration.ofMillis(arrival.asLong()), () -> caller.tell(send), system.executionContext());
        }
    }

    /** Notes each call's wait: all the time in which no actor has worked on it. */
    private static Behavior<Command> caller(Swell swell, String deployment, Queue<Integer> waits) {
        return Behaviors.setup(context -> {
            ActorRef<ActorHandle<Integer, Integer>> handle =
                    context.spawn(swell.handleBehavior(deployment, Integer.class, Integer.class), "handle");
            return Behaviors.receive(Command.class)
                    .onMessage(Send.class, send -> {
                        long began = System.nanoTime();
                        context.askWithStatus(
                                Integer.class,
                                handle,
                                ASK_TIMEOUT,
                                replyTo -> new ActorHandle.Call<>(send.millis(), replyTo),
                                (worked, failure) -> new Ended(
                                        failure == null
                                                ? (int) ((System.nanoTime() - began) / 1_000_000) - worked
                                                : FAILED));
                        return Behaviors.same();
                    })
                    .onMessage(Ended.class, ended -> {
                        waits.add(ended.waitMillis());
                        return Behaviors.same();
                    })
                    .build();
        });
    }
}
