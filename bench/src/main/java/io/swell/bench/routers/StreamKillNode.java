package io.swell.bench.routers;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.routers.LaneMessage.Asked;
import io.swell.bench.routers.LaneMessage.Worked;
import io.swell.handle.StreamStage;
import io.swell.node.NodeMain;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A JVM of {@link StreamKills}. The first one runs both streams. Swell's actors reply with the times at which they have begun and ended, in
 * microseconds of the machine's clock, so that the order of a key can be judged across nodes.
 */
public final class StreamKillNode {

    static final String DEPLOYMENT = "keyed";

    /** A stream that stands still for longer has waited for the killed node. */
    static final double NOTICEABLE_SECONDS = 0.5;

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int MEAN_MICROS = 20_000;

    /** What one stream has sent and emitted. */
    private static final class Tally {
        private final AtomicInteger sent = new AtomicInteger();
        private int emitted;
        private long emittedNanos;
        private long standstillNanos;
        private boolean hasEnded;

        /** Returns the number of the element. */
        synchronized int emit() {
            long now = System.nanoTime();
            standstillNanos = emitted == 0 ? 0 : Math.max(standstillNanos, now - emittedNanos);
            emittedNanos = now;
            return emitted++;
        }

        synchronized void end() {
            hasEnded = true;
        }

        synchronized boolean hasEnded() {
            return hasEnded;
        }

        synchronized Map<String, Number> figures() {
            return Map.of(
                    "results",
                    emitted,
                    "missing",
                    sent.get() - emitted,
                    "standstill",
                    Math.round(standstillNanos / 1e7) / 100.0);
        }
    }

    private final ActorSystem system;
    private final Swell swell;
    private final LaneActors pulling;
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger early = new AtomicInteger();
    private @Nullable ActorRef<LaneMessage> producer;
    private Tally ofSwell = new Tally();
    private Tally ofPulling = new Tally();
    private volatile boolean goesOn;

    private StreamKillNode(ActorSystem system) {
        this.system = system;
        NodeBuilder node = Swell.node(system)
                .actor(
                        DEPLOYMENT,
                        Asked.class,
                        () -> Behaviors.<Asked>receiveMessage(job -> {
                            begun.incrementAndGet();
                            long beganNanos = System.nanoTime();
                            LaneActors.sleepUntil(beganNanos + 1_000L * job.micros());
                            job.replyTo()
                                    .tell(new Worked((int) (beganNanos / 1_000), (int) (System.nanoTime() / 1_000)));
                            return Behaviors.same();
                        }));
        this.pulling = new LaneActors(
                new RouterLane("kill", RouterKind.PULLING_4, 1, List.of(0), 3, RouterLane.Kind.SLEEPING), system);
        pulling.host(node, 0);
        this.swell = node.start();
    }

    public static void main(String[] arguments) {
        StreamKillNode node = new StreamKillNode(ActorSystem.create(
                NodeMain.SYSTEM_NAME,
                BenchNode.config(
                        Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3])));
        new ChildCommands()
                .on(
                        "begun",
                        _ -> Map.of(
                                "swell",
                                node.begun.get(),
                                "pulling",
                                node.pulling.counts().getOrDefault("handled", 0)))
                .on("scale", it -> node.scale(it.path("actors").asInt()))
                .on("begin", it -> node.begin(it.path("keys").asInt()))
                .on("end", _ -> node.end())
                .on("results", _ -> node.results())
                .serve();
    }

    private Map<String, ?> scale(int actors) {
        return Map.of(
                "running",
                swell.orders()
                        .scale(DEPLOYMENT, actors, Optional.empty())
                        .thenCompose(_ -> swell.status(PATIENCE))
                        .thenApply(status -> status.deployments().getFirst().running())
                        .exceptionally(_ -> 0)
                        .toCompletableFuture()
                        .join());
    }

    private Map<String, ?> begin(int keys) {
        goesOn = true;
        early.set(0);
        ofSwell = new Tally();
        ofPulling = new Tally();
        StreamStage<Integer, Worked> stage = swell.stage(DEPLOYMENT, Asked.class, StreamKillNode::job);
        Tally tally = ofSwell;
        Map<Integer, Integer> endOfKey = new HashMap<>();
        run(tally, stage.withOrderKey(number -> number % keys).ordered().map(times -> {
            Integer before = endOfKey.put(tally.emit() % keys, times.micros());
            return before != null && times.number() - before < 0 ? early.incrementAndGet() : 0;
        }));
        ActorRef<LaneMessage> workers = producer == null ? pulling.spawnRouter() : producer;
        producer = workers;
        Tally control = ofPulling;
        run(
                control,
                Flow.<Integer>create()
                        .mapAsync(
                                32,
                                number -> AskPattern.<LaneMessage, Worked>ask(
                                        workers,
                                        to -> job(number, to),
                                        PATIENCE,
                                        Adapter.toTyped(system).scheduler()))
                        .map(_ -> control.emit()));
        return Map.of();
    }

    private static Asked job(int number, ActorRef<Worked> replyTo) {
        return new Asked(number, new SplittableRandom(number).nextInt(2 * MEAN_MICROS), replyTo);
    }

    private void run(Tally tally, Flow<Integer, Integer, ?> flow) {
        var _ = Source.repeat(0)
                .takeWhile(_ -> goesOn)
                .map(_ -> tally.sent.getAndIncrement())
                .via(flow)
                .run(system)
                .whenComplete((_, _) -> tally.end());
    }

    private Map<String, ?> end() {
        goesOn = false;
        return Map.of();
    }

    private Map<String, ?> results() {
        return Map.of(
                "haveEnded", ofSwell.hasEnded() && ofPulling.hasEnded(),
                "swell", ofSwell.figures(),
                "early", early.get(),
                "pulling", ofPulling.figures());
    }
}
