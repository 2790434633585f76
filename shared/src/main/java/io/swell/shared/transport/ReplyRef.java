package io.swell.shared.transport;

import akka.actor.DeadLetter;
import akka.actor.InternalActorRef;
import akka.actor.InvalidMessageException;
import akka.actor.Status;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import io.swell.shared.timer.SameThread;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A {@code replyTo} whose first message completes a future, on the sender's thread. It behaves like that of an ask, without the cost of the
 * ask's timer and Scala's futures. Only if it needs an address, because it is serialized, watched or compared, does it make an ask for that.
 */
@SuppressWarnings("serial") // never serialized by Java
public final class ReplyRef<R> extends ForwardingRef {

    /** Akka refuses timers of 25 days if they tick every millisecond. */
    private static final Duration LONGEST_ASK = Duration.ofDays(24);

    private final ActorSystem<?> system;
    private final CompletableFuture<R> reply;
    private @Nullable InternalActorRef ofAsk;

    private ReplyRef(ActorSystem<?> system, CompletableFuture<R> reply) {
        this.system = system;
        this.reply = reply;
    }

    /** The reference ends with the future. If no reply comes, the caller must complete that itself. */
    public static <R> ActorRef<R> completing(CompletableFuture<R> reply, ActorSystem<?> system) {
        return Adapter.toTyped(new ReplyRef<>(system, reply));
    }

    @Override
    @SuppressWarnings("unchecked") // as unchecked as any message
    public void $bang(@Nullable Object message, akka.actor.@Nullable ActorRef sender) {
        if (message == null) {
            throw new InvalidMessageException("a reply must not be null");
        }
        boolean isFirst = message instanceof Status.Failure failure
                ? reply.completeExceptionally(failure.cause())
                : reply.complete((R) (message instanceof Status.Success success ? success.status() : message));
        if (!isFirst) {
            akka.actor.ActorRef from = sender == null ? deadLetters() : sender;
            deadLetters().tell(new DeadLetter(message, from, this), from);
        }
    }

    @Override
    protected synchronized InternalActorRef target() {
        if (ofAsk == null) {
            try {
                ask();
            } catch (IllegalStateException systemHasEnded) {
                ofAsk = deadLetters();
            }
        }
        return Objects.requireNonNull(ofAsk);
    }

    private void ask() {
        AskPattern.<Object, R>ask(system.ignoreRef(), this::adopt, LONGEST_ASK, system.scheduler())
                .handleAsync(
                        (value, failure) ->
                                failure == null ? reply.complete(value) : reply.completeExceptionally(failure),
                        SameThread.INSTANCE);
    }

    private ActorRef<R> adopt(ActorRef<R> replyTo) {
        InternalActorRef own = (InternalActorRef) Adapter.toClassic(replyTo);
        ofAsk = own;
        var _ = reply.whenComplete((value, failure) -> own.stop());
        return replyTo;
    }

    private InternalActorRef deadLetters() {
        return (InternalActorRef) system.classicSystem().deadLetters();
    }
}
