package io.swell.replica.running;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Identify;
import akka.actor.InternalActorRef;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import akka.dispatch.UnboundedDequeBasedMailbox;
import akka.dispatch.UnboundedMailbox;
import io.swell.shared.trace.NestedCalls;
import io.swell.shared.transport.ForwardingRef;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * Tells when a child has done the work that an actor has just passed to it. For a message without a reply, that takes the reply's place. The
 * child gets an {@link Identify} as a marker, which Akka answers behind that work without the child's code. Thread-safe.
 */
final class ChildMarkers {

    /** Of a parent's children, and of the markers at one child. Both bound the time of a search, since a mailbox counts one by one. */
    private static final int MOST = 32;

    private final ActorRef actor;
    private final NestedCalls nested;
    private final Map<ActorRef, Integer> marked = new ConcurrentHashMap<>();

    ChildMarkers(ActorRef actor, NestedCalls nested) {
        this.actor = actor;
        this.nested = nested;
    }

    /** A descendant with work that no marker follows; null if there is none. */
    @Nullable
    ActorRef findWorker() {
        return workerBelow(actor);
    }

    private @Nullable ActorRef workerBelow(ActorRef parent) {
        if (!(parent instanceof ActorRefWithCell ref)) {
            return null;
        }
        Iterator<ActorRef> children = ref.children().iterator();
        for (int i = 0; i < MOST && children.hasNext(); i++) {
            ActorRef child = children.next();
            ActorRef worker = hasUnmarkedWork(child) ? child : workerBelow(child);
            if (worker != null) {
                return worker;
            }
        }
        return null;
    }

    private boolean hasUnmarkedWork(ActorRef child) {
        if (!(child instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell)) {
            return false;
        }
        int markers = marked.getOrDefault(child, 0);
        return markers < MOST
                && isPlain(cell.mailbox().messageQueue())
                && cell.numberOfMessages() + (cell.currentMessage() == null ? 0 : 1) > 2 * markers
                && !nested.isHandle(child.path());
    }

    /** In a bounded, sorted or shared mailbox, a marker could do harm. */
    private static boolean isPlain(MessageQueue queue) {
        return queue instanceof NodeMessageQueue
                || queue instanceof UnboundedMailbox.MessageQueue
                || queue instanceof UnboundedDequeBasedMailbox.MessageQueue;
    }

    /** Runs the action once the worker is done, and any child to which it has passed the work in turn. */
    void follow(ActorRef worker, Runnable whenDone) {
        marked.merge(worker, 1, Integer::sum);
        worker.tell(new Identify(0), new Marker(worker, whenDone));
    }

    @SuppressWarnings("serial") // never serialized by Java
    private final class Marker extends ForwardingRef {
        private final ActorRef worker;
        private final Runnable whenDone;

        Marker(ActorRef worker, Runnable whenDone) {
            this.worker = worker;
            this.whenDone = whenDone;
        }

        @Override
        public void $bang(Object identity, ActorRef sender) {
            marked.computeIfPresent(worker, (same, markers) -> markers == 1 ? null : markers - 1);
            ActorRef next = workerBelow(worker);
            if (next == null) {
                whenDone.run();
            } else {
                follow(next, whenDone);
            }
        }

        @Override
        protected InternalActorRef target() {
            return (InternalActorRef) actor;
        }
    }
}
