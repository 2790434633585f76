package io.swell.node.routers;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.routing.Broadcast;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Passes a pool's messages to Swell's router. While the pool's first actors start, it holds back a broadcast and all that follows. Programs
 * often configure a new pool by a broadcast, and Akka's pool has all its routees by then. Thread-safe.
 */
final class StartGate {

    /** After the pool's creation. It covers the start of a cluster in a cold JVM; actors that find no room must not hold up the others. */
    private static final Duration LONGEST_START = Duration.ofSeconds(20);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

    private record Held(Object message, ActorRef sender) {}

    private final ActorRef router;
    private final ActorSystem system;
    private final Supplier<CompletionStage<Boolean>> haveActorsStarted;
    private final long createdNanos = System.nanoTime();
    private final List<Held> held = new ArrayList<>();
    private volatile boolean isOpen;

    StartGate(ActorRef router, ActorSystem system, Supplier<CompletionStage<Boolean>> haveActorsStarted) {
        this.router = router;
        this.system = system;
        this.haveActorsStarted = haveActorsStarted;
    }

    void tell(Object message, ActorRef sender) {
        if (isOpen || !holds(message, sender)) {
            router.tell(message, sender);
        }
    }

    private synchronized boolean holds(Object message, ActorRef sender) {
        isOpen |= held.isEmpty() && isOverdue();
        if (isOpen || (held.isEmpty() && !(message instanceof Broadcast))) {
            return false;
        }
        held.add(new Held(message, sender));
        if (held.size() == 1) {
            check();
        }
        return true;
    }

    private boolean isOverdue() {
        return System.nanoTime() - createdNanos > LONGEST_START.toNanos();
    }

    private void check() {
        var _ = haveActorsStarted.get().whenComplete((haveStarted, failure) -> {
            if (failure != null || haveStarted || isOverdue()) {
                open();
            } else {
                system.scheduler().scheduleOnce(CHECK_INTERVAL, this::check, system.dispatcher());
            }
        });
    }

    private synchronized void open() {
        held.forEach(it -> router.tell(it.message, it.sender));
        held.clear();
        isOpen = true;
    }
}
