package io.swell.replica.inspection;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Identify;
import akka.actor.InternalActorRef;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.routing.RoutedActorRef;
import io.swell.shared.transport.ForwardingRef;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;

/**
 * Finds out when a classic actor without a {@code TurnQueue}, such as the child of a supervisor, has had the messages that wait for it,
 * and what it has stashed then. One of Akka's plain mailboxes gets an {@link Identify}, which Akka answers without the actor's code. Any
 * other mailbox may be the program's, so it gets nothing and is polled. Thread-safe.
 */
@SuppressWarnings("serial") // never serialized by Java
public final class ActorProbe extends ForwardingRef {

    /** About the time until a woken thread runs. */
    private static final long SHORTEST_PAUSE_NANOS = 50_000;

    private static final long LONGEST_PAUSE_NANOS = 10_000_000;

    /** A pause is this many times shorter than the wait so far, which bounds the error of a measured turn. */
    private static final int PAUSES_IN_WAIT = 16;

    public final ActorRef actor;
    private final Runnable whenOver;
    private volatile boolean isAnswered;
    private volatile @Nullable Vector<Envelope> stash;

    /** @param whenOver runs on any thread. If the actor ends, it may not run */
    public ActorProbe(ActorRef actor, Runnable whenOver) {
        this.actor = actor;
        this.whenOver = whenOver;
    }

    /** A pool or a remote actor cannot be followed, and counts as done. */
    public ActorProbe send() {
        ActorCell cell = cell();
        if (cell == null) {
            answer();
        } else if (ChildMarkers.isPlain(cell.mailbox().messageQueue())) {
            actor.tell(new Identify(0), this);
        } else {
            poll(cell, System.nanoTime(), null, cell.numberOfMessages() + 1);
        }
        return this;
    }

    private @Nullable ActorCell cell() {
        return actor instanceof ActorRefWithCell ref
                        && !(actor instanceof RoutedActorRef)
                        && ref.underlying() instanceof ActorCell cell
                ? cell
                : null;
    }

    /** @param left further messages in which it may be found; an actor that sends to itself may never be idle */
    private void poll(ActorCell cell, long beganNanos, @Nullable Envelope before, int left) {
        Mailbox mailbox = cell.mailbox();
        boolean isIdle = !mailbox.hasMessages() && !mailbox.isScheduled() && !mailbox.isSuspended();
        if (isIdle || mailbox.isClosed() || left < 0) {
            answer();
            return;
        }
        Envelope current = cell.currentMessage();
        @SuppressWarnings("ReferenceEquality") // equal messages may follow each other
        boolean isNext = current != null && current != before;
        long pauseNanos = (System.nanoTime() - beganNanos) / PAUSES_IN_WAIT;
        CompletableFuture.delayedExecutor(
                        Math.clamp(pauseNanos, SHORTEST_PAUSE_NANOS, LONGEST_PAUSE_NANOS), NANOSECONDS, Runnable::run)
                .execute(() -> poll(cell, beganNanos, isNext ? current : before, isNext ? left - 1 : left));
    }

    @Override
    public void $bang(Object identity, ActorRef sender) {
        answer();
    }

    private void answer() {
        ActorCell cell = cell();
        stash = cell == null || hasEnded(actor) ? null : Stashes.ofClassic(cell.actor());
        isAnswered = true;
        whenOver.run();
    }

    /** A question can be lost with a stopping actor's mailbox. */
    public boolean isOver() {
        return isAnswered || hasEnded(actor);
    }

    /** Null if the actor has none, or has ended. */
    public @Nullable Vector<Envelope> stash() {
        return stash;
    }

    @SuppressWarnings("deprecation") // exact for an actor of this JVM
    public static boolean hasEnded(ActorRef actor) {
        return actor.isTerminated();
    }

    @Override
    protected InternalActorRef target() {
        return ((InternalActorRef) actor).getParent();
    }
}
