package io.swell.replica.replies;

import akka.actor.ActorPath;
import akka.actor.InternalActorRef;
import akka.actor.InvalidMessageException;
import akka.actor.Status;
import akka.actor.typed.ActorRef;
import akka.actor.typed.internal.adapter.ActorRefAdapter;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.StatusReply;
import akka.remote.RemoteActorRef;
import akka.serialization.Serialization;
import akka.serialization.Serialization$;
import io.swell.replica.context.Delivery;
import io.swell.shared.transport.ForwardingRef;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.util.DynamicVariable;

/**
 * Stands in for a message's {@code replyTo}, and notes the first reply. It passes on every reply for as long as somebody holds it. If it
 * is sent to another node or replica, that counts as the reply: the actor has done its part.
 *
 * <p>Akka's public API offers only an actor or an ask in between. Either would end at some time, and then lose replies.
 */
@SuppressWarnings("serial") // Java serializes the original
public final class WatchedReplyTo extends ForwardingRef {

    /** Its writes need no fence, which a quick turn would notice. */
    @SuppressWarnings("rawtypes")
    private static final AtomicReferenceFieldUpdater<WatchedReplyTo, Consumer> ON_REPLY =
            AtomicReferenceFieldUpdater.newUpdater(WatchedReplyTo.class, Consumer.class, "onReply");

    private final InternalActorRef original;
    private final ReplyWay replies;
    private volatile @Nullable Consumer<@Nullable Throwable> onReply;

    private WatchedReplyTo(
            InternalActorRef original, ReplyWay replies, @Nullable Consumer<@Nullable Throwable> onReply) {
        this.replies = replies;
        this.original = original;
        ON_REPLY.lazySet(this, onReply);
    }

    /** Whether it is an ordinary reference, typed or classic. */
    static boolean canWatch(@Nullable Object ref) {
        return ref instanceof ActorRefAdapter<?> || ref instanceof InternalActorRef;
    }

    /** The reference, typed or classic, such that it takes replies without an Akka serializer. They are not noted. */
    public static @Nullable Object unwatched(@Nullable Object ref, ReplyWay replies) {
        if (ref instanceof ActorRefAdapter<?> typed && Adapter.toClassic(typed) instanceof RemoteActorRef) {
            return of(typed, replies, null);
        }
        return ref instanceof RemoteActorRef remote ? of(remote, replies, null) : ref;
    }

    /** Tells {@code onReply} the error that a reply reports, or null. Replies that come together may each call it. */
    public static <R> ActorRef<R> of(
            ActorRef<R> original, ReplyWay replies, @Nullable Consumer<@Nullable Throwable> onReply) {
        return Adapter.toTyped(of(Adapter.toClassic(original), replies, onReply));
    }

    static akka.actor.ActorRef of(
            akka.actor.ActorRef original, ReplyWay replies, @Nullable Consumer<@Nullable Throwable> onReply) {
        if (undisguised(original) instanceof WatchedReplyTo earlier) {
            earlier.note(null);
            return new WatchedReplyTo(earlier.original, replies, onReply).disguised();
        }
        return new WatchedReplyTo((InternalActorRef) original, replies, onReply).disguised();
    }

    @Override
    public void $bang(Object reply, akka.actor.ActorRef sender) {
        if (reply == null) {
            throw new InvalidMessageException("a reply must not be null");
        }
        if (onReply instanceof Delivery.ReplyListener listener) {
            listener.replyLeaves();
        }
        Throwable unsendable = replies.send(reply, original, sender);
        if (unsendable != null) {
            note(unsendable);
        } else if (reply instanceof StatusReply<?> status && status.isError()) {
            note(status.getError());
        } else {
            note(reply instanceof Status.Failure failure ? failure.cause() : null);
        }
    }

    /** Every serializer writes a reference by its path. */
    @Override
    public ActorPath path() {
        DynamicVariable<Serialization.Information> serializing = Serialization$.MODULE$.currentTransportInformation();
        if (onReply != null && serializing.value() != null) {
            // A thread that starts meanwhile would inherit the variable.
            serializing.withValue(null, () -> {
                note(null);
                return this;
            });
        }
        return original.path();
    }

    private Object writeReplace() {
        note(null);
        return original;
    }

    private void note(@Nullable Throwable error) {
        Consumer<@Nullable Throwable> first = onReply;
        if (first != null) {
            ON_REPLY.lazySet(this, null);
            first.accept(error);
        }
    }

    @Override
    protected InternalActorRef target() {
        return original;
    }
}
