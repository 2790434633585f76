package io.swell.replica.routees;

import akka.actor.typed.ActorRef;
import akka.pattern.StatusReply;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.factory.HandlerTypes;
import io.swell.shared.timer.SameThread;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A handler that asks an actor, which ends with the replica.
 *
 * @param <M> class of the actor's messages
 * @param <R> class of its replies
 */
public final class BehaviorHandler<Q, A, M, R> implements RequestHandler<Q, A>, AskingHandler, HandlerTypes.Source {

    public interface MessageFactory<Q, M, R> {
        M create(Q request, RequestContext context, ActorRef<R> replyTo);
    }

    private final Optional<HandlerTypes> types;
    private final HostedActor<M> actor;
    private final MessageFactory<Q, M, R> messages;
    private final Function<R, A> responseOf;

    public BehaviorHandler(
            Optional<HandlerTypes> types,
            Routee<M> routee,
            MessageFactory<Q, M, R> messages,
            Function<R, A> responseOf) {
        this.types = types;
        this.actor = new HostedActor<>(Objects.requireNonNull(routee, "the routee must not be null"));
        this.messages = messages;
        this.responseOf = responseOf;
    }

    public static <A> A valueOf(StatusReply<A> reply) {
        if (reply.isError()) {
            throw new CompletionException(null, reply.getError());
        }
        return reply.getValue();
    }

    @Override
    public Optional<HandlerTypes> types() {
        return types;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        return actor.start(context);
    }

    @Override
    public CompletionStage<A> handle(Q request, RequestContext context) {
        return actor.<R>ask(replyTo -> messages.create(request, context, replyTo), context)
                .thenApplyAsync(responseOf, SameThread.INSTANCE);
    }

    @Override
    public HostedActor<?> actor() {
        return actor;
    }

    @Override
    public CompletionStage<Void> stop() {
        return actor.stop();
    }
}
