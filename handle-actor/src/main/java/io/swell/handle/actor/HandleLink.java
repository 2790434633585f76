package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.trace.CallOrigin;
import io.swell.shared.trace.NestedCall;
import io.swell.shared.trace.NestedCalls;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives a {@code DeploymentHandle} its actor: a new one after it has rested, and in each new actor system of its node. Thread-safe. */
public final class HandleLink {

    /** Null if the handle ends with its first system. */
    private final @Nullable LastingNode node;

    private final Supplier<ActorRef<HandleCommand>> newActor;
    private volatile ActorSystem<?> system;
    private volatile @Nullable ActorRef<HandleCommand> actor;
    private volatile boolean isClosed;

    /** Null unless the handle belongs to a replica. */
    private volatile @Nullable CallOrigin owner;

    public HandleLink(@Nullable LastingNode node, ActorSystem<?> system, Supplier<ActorRef<HandleCommand>> newActor) {
        this.node = node;
        this.system = system;
        this.newActor = newActor;
        this.actor = isReplaced(system) ? null : newActor.get();
    }

    /** If this actor is part of a replica, calls of an unknown origin are that replica's. */
    public void belongTo(ActorRef<?> user) {
        owner = NestedCalls.of(system).registerHandle(user);
    }

    /** The owner has ended. Others may still use the handle. */
    public void disown() {
        owner = null;
        rest();
    }

    /** Null if no deployment makes the call. */
    public @Nullable NestedCall nest(@Nullable CallOrigin known, DeploymentId callee, boolean isDetached) {
        CallOrigin origin = known == null ? owner : known;
        return origin == null
                ? null
                : new NestedCall(
                        origin, callee, isDetached, NestedCalls.of(system()).edges());
    }

    /** Whether the node is between two systems, so that no actor can be started. */
    public boolean isPaused() {
        return node != null && node.isPaused();
    }

    /** See {@link LastingNode#resumed}. */
    public CompletableFuture<Void> resumed() {
        return node == null ? CompletableFuture.completedFuture(null) : node.resumed();
    }

    public boolean isReplaced(ActorSystem<?> used) {
        return node != null && node.replaces(used);
    }

    public ActorSystem<?> system() {
        followNode();
        return system;
    }

    public ActorRef<HandleCommand> actor() {
        followNode();
        ActorRef<HandleCommand> running = actor;
        return running != null ? running : start();
    }

    private void followNode() {
        if (node != null && node.replaces(system)) {
            moveTo(node);
        }
    }

    private synchronized void moveTo(LastingNode lasting) {
        ActorSystem<?> current = lasting.system();
        if (!current.classicSystem().equals(system.classicSystem())) {
            actor = null;
            system = current;
        }
    }

    private synchronized ActorRef<HandleCommand> start() {
        ActorRef<HandleCommand> running = actor;
        if (running == null) {
            running = newActor.get();
            if (isClosed) {
                running.tell(HandleActor.Close.INSTANCE); // closed during this call, which is still answered
            } else {
                actor = running;
            }
        }
        return running;
    }

    public synchronized void rest() {
        ActorRef<HandleCommand> running = actor;
        actor = null;
        if (running != null) {
            running.tell(HandleActor.Close.INSTANCE);
        }
    }

    public void close() {
        isClosed = true;
        rest();
    }

    public boolean isClosed() {
        return isClosed;
    }
}
