package io.swell.replica.running;

import akka.actor.ActorPath;
import akka.actor.ActorRefProvider;
import akka.actor.InternalActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.sysmsg.SystemMessage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * Stands in for a message's {@code replyTo}, and notes the first reply. In all else it is that reference: it equals it, is watched and
 * serialized as it, and passes on every reply for as long as somebody holds it.
 *
 * <p>Akka's public API offers only an actor or an ask in between. Either would end at some time, and then lose replies.
 */
@SuppressWarnings("serial") // never serialized by Java
final class WatchedReplyTo extends InternalActorRef {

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
    public ActorPath path() {
        return original.path();
    }

    @Override
    public ActorRefProvider provider() {
        return original.provider();
    }

    @Override
    public void sendSystemMessage(SystemMessage message) {
        original.sendSystemMessage(message);
    }

    @Override
    public InternalActorRef getParent() {
        return original.getParent();
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        return original.getChild(names);
    }

    @Override
    public boolean isLocal() {
        return original.isLocal();
    }

    @Override
    @SuppressWarnings("deprecation") // Akka still requires it
    public boolean isTerminated() {
        return original.isTerminated();
    }

    @Override
    public void start() {
        original.start();
    }

    @Override
    public void resume(Throwable cause) {
        original.resume(cause);
    }

    @Override
    public void suspend() {
        original.suspend();
    }

    @Override
    public void restart(Throwable cause) {
        original.restart(cause);
    }

    @Override
    public void stop() {
        original.stop();
    }
}
