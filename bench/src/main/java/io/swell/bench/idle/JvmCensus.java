package io.swell.bench.idle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.bench.jvm.ChildCommands;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Counts a JVM's actors, threads and heap without asking Swell. */
final class JvmCensus {

    static final String NAME = "census";

    static final String BINDING =
            "akka.actor.serialization-bindings { \"%s\" = jackson-cbor }\n".formatted(Message.class.getName());

    interface Message {}

    record Take(ActorRef<Counts> replyTo) implements Message {}

    /**
     * @param replicaThreads the part of the threads that runs the actors' code
     * @param heapBytes after full collections
     */
    record Counts(int started, int alive, int threads, int replicaThreads, long heapBytes) implements Message {}

    private static final Pattern REPLICA_THREAD = Pattern.compile("user-code-dispatcher|swell-spare-thread");

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger alive = new AtomicInteger();

    void started() {
        started.incrementAndGet();
        alive.incrementAndGet();
    }

    void stopped() {
        alive.decrementAndGet();
    }

    int alive() {
        return alive.get();
    }

    Counts take() {
        List<String> threads = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .toList();
        int ofReplicas =
                (int) threads.stream().filter(REPLICA_THREAD.asPredicate()).count();
        return new Counts(started.get(), alive.get(), threads.size(), ofReplicas, ChildCommands.liveHeap(2));
    }

    /** Answers {@link #ask}, since a pool's process takes no commands. */
    Behavior<Take> reporter() {
        return Behaviors.receiveMessage(take -> {
            take.replyTo().tell(take());
            return Behaviors.same();
        });
    }

    /** @param address host and port of a node */
    static Counts ask(ActorSystem<?> system, String address) {
        ActorRef<Take> reporter = ActorRefResolver.get(system)
                .resolveActorRef("akka://" + system.name() + "@" + address + "/system/" + NAME);
        return AskPattern.<Take, Counts>ask(reporter, Take::new, Duration.ofMinutes(1), system.scheduler())
                .toCompletableFuture()
                .join();
    }
}
