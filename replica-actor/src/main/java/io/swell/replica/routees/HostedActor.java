package io.swell.replica.routees;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.Routee;
import io.swell.replica.context.Delivery;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.Visit;
import io.swell.replica.turns.ActorInbox;
import io.swell.replica.turns.ActorLife;
import io.swell.shared.transport.ReplyRef;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The user's actor in one replica. Its {@link ActorInbox} passes it the requests, and its {@link ActorLife} starts, restarts and stops it.
 *
 * @param <M> class of the actor's messages
 */
public final class HostedActor<M> {

    private final ActorLife<M> life;

    /** The asks without a reply. */
    private final Map<RequestContext, CompletableFuture<?>> unanswered = new ConcurrentHashMap<>();

    private @Nullable ActorInbox inbox;
    private @Nullable ActorSystem<?> system;

    /** One that handles call. */
    public HostedActor(Routee<M> routee) {
        this(() -> routee);
    }

    HostedActor(Supplier<Routee<M>> routee) {
        this.life = new ActorLife<>(routee);
    }

    /** One that a local pool has started. */
    HostedActor(ActorLife<M> life, ActorInbox inbox) {
        this.life = life;
        this.inbox = inbox;
    }

    public boolean isOfLocalPool() {
        return life.isOfLocalPool();
    }

    /** Spawns the actor, unless its pool has. The stage completes when it is ready, and fails if it ends before. */
    public CompletionStage<Void> start(ReplicaContext context) {
        system = context.system();
        SpawningContext replica = context instanceof SpawningContext own ? own : null;
        if (inbox == null) {
            inbox = replica == null
                    ? new ActorInbox(life, new ActorPace(), new ReplicaState.Terms(0, 1, Long.MAX_VALUE, 0))
                    : new ActorInbox(
                            life, replica.gauge().pace(), replica.gauge().termsOfActor(replica.spec(), system));
        }
        CompletionStage<Void> ready =
                isOfLocalPool() ? life.endWith(requireNonNull(replica).actor()) : life.start(context, inbox);
        if (replica != null) {
            inbox.measureIn(replica);
        }
        return ready;
    }

    public ActorRef<Object> ref() {
        return life.actor();
    }

    ActorInbox inbox() {
        if (inbox == null) {
            throw new IllegalStateException("the handler has not been started");
        }
        return inbox;
    }

    /** Completes when the actor has had the messages that were sent straight to it. */
    public CompletionStage<Void> catchUp() {
        return life.catchUp();
    }

    boolean hasEnded() {
        return life.hasEnded();
    }

    /**
     * Delivers a message whose request is over with its reply. The stage fails if the actor throws in its turn. It has no timeout: an actor
     * that is blocked still has the request then, so the replica decides when an ask ends.
     */
    public <R> CompletionStage<R> ask(Function<ActorRef<R>, M> factory, RequestContext request) {
        ActorInbox its = inbox();
        CompletableFuture<R> reply = new CompletableFuture<>();
        M message;
        try {
            message = requireNonNull(
                    factory.apply(ReplyRef.completing(reply, requireNonNull(system))), "the message is null");
        } catch (Throwable noMessage) {
            reply.completeExceptionally(noMessage);
            throw noMessage;
        }
        unanswered.put(request, reply);
        CompletableFuture<R> counted = new CompletableFuture<>();
        var _ = its.deliver(request, 1, (index, onReply) -> {
                    var unusedStage = reply.handle((value, failure) -> {
                        onReply.accept(failure);
                        return value;
                    });
                    return new Delivery.Letter(message, message, Visit.Until.RESPONSE);
                })
                .handle((done, failure) -> {
                    unanswered.remove(request, reply);
                    if (failure == null && reply.isDone()) {
                        return counted.complete(reply.join());
                    }
                    Throwable why = failure == null ? new CancellationException("the call was given back") : failure;
                    reply.completeExceptionally(why);
                    return counted.completeExceptionally(why);
                });
        return counted;
    }

    /** Fails a call that has had its turn, unless the actor has replied. */
    public void endAsk(RequestContext request) {
        CompletableFuture<?> reply = unanswered.get(request);
        if (reply != null) {
            reply.completeExceptionally(Delivery.noReply());
        }
    }

    /** Ends what the actor has not answered, which a serialized {@code replyTo} would keep in memory for days. Completes when the actor may be stopped. */
    public CompletionStage<Void> stop() {
        unanswered.keySet().forEach(this::endAsk);
        return life.stop();
    }
}
