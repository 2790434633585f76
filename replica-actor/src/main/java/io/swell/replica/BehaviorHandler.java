package io.swell.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.pattern.StatusReply;
import io.swell.shared.timer.SameThread;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A handler that passes requests to an actor, which ends with the replica. */
final class BehaviorHandler<Q, A> implements RequestHandler<Q, A> {

    /**
     * Not the caller's timeout: the actor still has the request then, so it must keep its slot, and a replica that hangs is
     * replaced. Akka refuses timers of 25 days if they tick every millisecond.
     */
    private static final Duration LONGEST_ASK = Duration.ofDays(24);

    private record Target<Q, A>(ActorRef<BehaviorRequest<Q, A>> actor, ActorSystem<?> system) {}

    private final Behavior<BehaviorRequest<Q, A>> behavior;
    /** Where the actor's missing replies go. */
    private final Map<RequestContext, ActorRef<StatusReply<A>>> unanswered = new ConcurrentHashMap<>();

    private @Nullable Target<Q, A> target;

    BehaviorHandler(Behavior<BehaviorRequest<Q, A>> behavior) {
        this.behavior = behavior;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext context) {
        target = new Target<>(context.spawn(behavior, "handler"), context.system());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<A> handle(Q request, RequestContext context) {
        Target<Q, A> started = target;
        if (started == null) {
            throw new IllegalStateException("the handler has not been started");
        }
        CompletionStage<A> answer = AskPattern.askWithStatus(
                started.actor(),
                replyTo -> {
                    unanswered.put(context, replyTo);
                    return new BehaviorRequest<>(request, context, replyTo);
                },
                LONGEST_ASK,
                started.system().scheduler());
        answer.handleAsync((response, failure) -> unanswered.remove(context), SameThread.INSTANCE);
        return answer;
    }

    /** Ends what the actor has not answered: its timers would keep the requests in memory for days. */
    @Override
    public CompletionStage<Void> stop() {
        unanswered.values().forEach(replyTo -> replyTo.tell(StatusReply.error("the replica has stopped")));
        return CompletableFuture.completedFuture(null);
    }
}
