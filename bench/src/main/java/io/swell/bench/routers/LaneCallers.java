package io.swell.bench.routers;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import io.swell.bench.routers.LaneMessage.Asked;
import io.swell.bench.routers.LaneMessage.Told;
import io.swell.bench.routers.LaneMessage.Worked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** One load that a node sends to a lane, and what its clock says about it. */
final class LaneCallers {

    /**
     * Random arrivals.
     *
     * @param longShare of the messages, which take a hundred times as long
     * @param askEvery one in so many messages is answered
     */
    record OpenLoad(double perSecond, double seconds, int micros, double longShare, int askEvery) {

        OpenLoad lasting(double otherSeconds) {
            return new OpenLoad(perSecond, otherSeconds, micros, longShare, askEvery);
        }

        OpenLoad at(double otherRate) {
            return new OpenLoad(otherRate, seconds, micros, longShare, askEvery);
        }
    }

    /** Keeps so many messages under way. With 0 seconds, it sends them only once. */
    record ClosedLoad(int messages, double seconds, int micros, int askEvery) {}

    private final ActorSystem system;
    private final List<ActorRef<LaneMessage>> routers;
    private final Map<Integer, Long> dueNanos = new ConcurrentHashMap<>();
    private final Queue<Long> waitNanos = new ConcurrentLinkedQueue<>();
    private final AtomicInteger sent = new AtomicInteger();

    /** Asks without a reply, and the thread that still sends. */
    private final AtomicInteger open = new AtomicInteger();

    private final long beganNanos = System.nanoTime();
    private volatile long repliedNanos = beganNanos;

    LaneCallers(ActorSystem system, List<ActorRef<LaneMessage>> routers) {
        this.system = system;
        this.routers = routers;
    }

    /** A wait counts from when its message was due, so a sender that falls behind hides nothing. */
    void send(OpenLoad load, long seed) {
        ActorRef<Worked> replyTo = Adapter.spawnAnonymous(system, Behaviors.receiveMessage(reply -> {
            Long due = dueNanos.remove(reply.number());
            if (due != null) {
                waitNanos.add(System.nanoTime() - due - 1_000L * reply.micros());
                open.decrementAndGet();
            }
            return Behaviors.same();
        }));
        open.incrementAndGet();
        new Thread(() -> arrive(load, new SplittableRandom(seed), replyTo), "arrivals").start();
    }

    private void arrive(OpenLoad load, SplittableRandom random, ActorRef<Worked> replyTo) {
        for (double second = random.nextExponential() / load.perSecond();
                second < load.seconds();
                second += random.nextExponential() / load.perSecond()) {
            long due = beganNanos + (long) (1e9 * second);
            int micros = load.micros() * (random.nextDouble() < load.longShare() ? 100 : 1);
            ActorRef<LaneMessage> router = routers.get((int) (random.nextDouble() * routers.size()));
            LaneActors.sleepUntil(due);
            int number = sent.incrementAndGet();
            if (number % load.askEvery() == 0) {
                open.incrementAndGet();
                dueNanos.put(number, due);
                router.tell(new Asked(number, micros, replyTo));
            } else {
                router.tell(new Told(number, micros));
            }
        }
        open.decrementAndGet();
    }

    void saturate(ClosedLoad load) {
        int asks = load.messages() / load.askEvery();
        Consumer<ActorRef<Worked>> sendMore = replyTo -> {
            for (int i = 1; i < load.askEvery(); i++) {
                routers.getFirst().tell(new Told(i, load.micros()));
            }
            routers.getFirst().tell(new Asked(sent.addAndGet(load.askEvery()), load.micros(), replyTo));
        };
        open.set(asks);
        ActorRef<Worked> caller = Adapter.spawnAnonymous(system, Behaviors.<Worked>receive((context, reply) -> {
            repliedNanos = System.nanoTime();
            if (repliedNanos - beganNanos < 1e9 * load.seconds()) {
                sendMore.accept(context.getSelf());
            } else {
                open.decrementAndGet();
            }
            return Behaviors.same();
        }));
        for (int i = 0; i < asks; i++) {
            sendMore.accept(caller);
        }
    }

    /** It ends after so many elements, or after that time. */
    void stream(Flow<Integer, Worked, ?> asking, int elements, double seconds) {
        open.set(1);
        var _ = Source.range(1, elements)
                .takeWhile(number -> number % 256 > 0 || System.nanoTime() - beganNanos < 1e9 * seconds)
                .via(asking)
                .runFold(0, (count, _) -> count + 1, system)
                .thenAccept(count -> {
                    repliedNanos = System.nanoTime();
                    sent.set(count);
                    open.set(0);
                });
    }

    /** {@code nanos} is the time until a closed load's latest reply. */
    Map<String, Number> counts() {
        return Map.of("sent", sent.get(), "open", open.get(), "nanos", repliedNanos - beganNanos);
    }

    /** An ask without a reply counts with its time so far. */
    List<Long> waitNanos() {
        List<Long> all = new ArrayList<>(waitNanos);
        dueNanos.values().forEach(due -> all.add(System.nanoTime() - due));
        return all;
    }
}
