package io.swell.replica.running;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;

/**
 * Turns errors that Akka treats as fatal into failures of a single actor. Akka would end the process, but a stack
 * overflow or a missing class in one deployment's code does not affect the others.
 */
final class ErrorGuard<T> extends BehaviorInterceptor<T, T> {

    private final ActorRef<?> replica;

    private ErrorGuard(Class<T> messages, ActorRef<?> replica) {
        super(messages);
        this.replica = replica;
    }

    /** Intercepts all messages. */
    @SuppressWarnings("unchecked")
    static <T> Behavior<T> around(Behavior<T> behavior, ActorRef<?> replica) {
        return Behaviors.intercept(() -> new ErrorGuard<>((Class<T>) Object.class, replica), behavior);
    }

    @Override
    public Behavior<T> aroundStart(TypedActorContext<T> context, PreStartTarget<T> target) {
        try {
            return CurrentReplica.call(replica, () -> target.start(context));
        } catch (Error e) {
            throw new IllegalStateException(e);
        } catch (Exception e) {
            throw unchecked(e);
        }
    }

    @Override
    public Behavior<T> aroundReceive(TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
        try {
            return CurrentReplica.call(replica, () -> target.apply(context, message));
        } catch (Error e) {
            throw new IllegalStateException(e);
        } catch (Exception e) {
            throw unchecked(e);
        }
    }

    /** Rethrows an exception unchanged, also a checked one. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Exception> RuntimeException unchecked(Exception e) throws E {
        throw (E) e;
    }
}
