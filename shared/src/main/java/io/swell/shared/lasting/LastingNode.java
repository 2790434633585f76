package io.swell.shared.lasting;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.setup.Setup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The part of a node that outlasts its actor systems. Akka never admits a removed system again, so the node replaces it, and passes
 * this object to the next one as a {@link Setup}. It has the objects that the program holds or has configured, and lets callers wait
 * while there is no system. Thread-safe.
 */
public final class LastingNode extends Setup implements Extension {

    private static final AbstractExtensionId<LastingNode> ID = new AbstractExtensionId<>() {
        @Override
        public LastingNode createExtension(ExtendedActorSystem system) {
            return system.settings().setup().get(LastingNode.class).orElseGet(() -> new LastingNode(system));
        }
    };

    private final Map<Class<?>, Object> kept = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** A future each, since one future would run its dependents in reverse order. */
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

    private volatile akka.actor.ActorSystem current;
    private volatile boolean isPaused;

    private LastingNode(akka.actor.ActorSystem first) {
        this.current = first;
        endWith(first);
    }

    public static LastingNode get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** The node's only object of this class. Creating it may call this method again, so {@code create} runs without a lock. */
    public <T> T keep(Class<T> type, Supplier<T> create) {
        Object known = kept.get(type);
        return type.cast(known != null ? known : kept.merge(type, create.get(), (first, later) -> first));
    }

    /** During a pause, this is still the old system. */
    public ActorSystem<?> system() {
        return Adapter.toTyped(current);
    }

    /** Whether the node is between two systems. */
    public boolean isPaused() {
        return isPaused;
    }

    /** Whether the node has, or is about to have, a newer system than this one. */
    @SuppressWarnings("ReferenceEquality")
    public boolean replaces(ClassicActorSystemProvider system) {
        return isPaused || system.classicSystem() != current;
    }

    /** A new future that completes when no pause is under way, in the order of these calls. */
    public synchronized CompletableFuture<Void> resumed() {
        if (!isPaused) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        waiting.add(turn);
        return turn;
    }

    /** Completes when the node's last system has ended. */
    public CompletionStage<Void> ended() {
        return ended;
    }

    /** The current system ends, and another is to follow. */
    public void pause() {
        isPaused = true;
    }

    /** Swell runs in the next system. */
    public void resumeIn(ActorSystem<?> next) {
        current = next.classicSystem();
        resume();
        endWith(next.classicSystem());
    }

    /** No system follows after all. Callers go on with the old one, and fail. */
    public void end() {
        resume();
        ended.complete(null);
    }

    private void resume() {
        List<CompletableFuture<Void>> turns;
        synchronized (this) {
            isPaused = false;
            turns = List.copyOf(waiting);
            waiting.clear();
        }
        turns.forEach(turn -> turn.complete(null));
    }

    private void endWith(akka.actor.ActorSystem system) {
        system.getWhenTerminated().thenRun(() -> {
            if (!replaces(system)) {
                ended.complete(null);
            }
        });
    }
}
