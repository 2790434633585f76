package io.swell.replica.running;

import akka.actor.InternalActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.shared.transport.ForwardingRef;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a message's {@code replyTo}, and notes the first reply. It passes on every reply for as long as somebody holds it.
 *
 * <p>Akka's public API offers only an actor or an ask in between. Either would end at some time, and then lose replies.
 */
@SuppressWarnings("serial") // never serialized by Java
final class WatchedReplyTo extends ForwardingRef {

    private final InternalActorRef original;
    private final AtomicReference<@Nullable Runnable> onReply;

    private WatchedReplyTo(InternalActorRef original, Runnable onReply) {
        this.original = original;
        this.onReply = new AtomicReference<>(onReply);
    }

    static <R> ActorRef<R> of(ActorRef<R> original, Runnable onReply) {
        return Adapter.toTyped(new WatchedReplyTo((InternalActorRef) Adapter.toClassic(original), onReply));
    }

    @Override
    public void $bang(Object reply, akka.actor.ActorRef sender) {
        original.tell(reply, sender);
        Runnable first = onReply.getAndSet(null);
        if (first != null) {
            first.run();
        }
    }

    @Override
    protected InternalActorRef target() {
        return original;
    }
}
