package io.swell.replica.running;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.internal.AbstractSupervisor;
import akka.actor.typed.internal.InterceptorImpl;
import akka.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Sees what the program's own supervisors do with its actor: which exceptions they catch, and whether they keep it waiting for a restart.
 * Akka has no hook for either, so each supervisor in the actor's stack of interceptors is wrapped. The actor's thread only.
 */
final class Supervision {

    private @Nullable Throwable caught;
    private boolean isEmptied;

    /** Returns a started behavior that acts the same. To be called with each new behavior of the actor. */
    Behavior<Object> watch(Behavior<Object> behavior) {
        return watch(behavior, false);
    }

    private Behavior<Object> watch(Behavior<Object> behavior, boolean isSupervised) {
        if (!(behavior instanceof InterceptorImpl<?, ?>)) {
            isEmptied = isSupervised && behavior == Behaviors.empty();
            return behavior;
        }
        @SuppressWarnings("unchecked") // as unchecked as in Akka
        InterceptorImpl<Object, Object> layer = (InterceptorImpl<Object, Object>) behavior;
        BehaviorInterceptor<Object, Object> own = layer.interceptor();
        boolean isNew = (Object) own instanceof AbstractSupervisor<?, ?>;
        Behavior<Object> nested = watch(layer.nestedBehavior(), isNew || own instanceof Watched);
        return isNew || nested != layer.nestedBehavior()
                ? new InterceptorImpl<>(isNew ? new Watched(own) : own, nested)
                : layer;
    }

    /** A typed supervisor replaces its actor with the empty behavior until a setup has returned. */
    boolean isRestarting() {
        return isEmptied;
    }

    /** What the actor has thrown since the last call. */
    @Nullable
    Throwable takeFailure() {
        Throwable failure = caught;
        caught = null;
        return failure;
    }

    /** Gives a supervisor targets that note their exceptions. */
    private final class Watched extends BehaviorInterceptor<Object, Object> {
        private final BehaviorInterceptor<Object, Object> supervisor;

        Watched(BehaviorInterceptor<Object, Object> supervisor) {
            super(supervisor.interceptMessageClass());
            this.supervisor = supervisor;
        }

        @Override
        public boolean isSame(BehaviorInterceptor<Object, Object> other) {
            return supervisor.isSame(other instanceof Watched watched ? watched.supervisor : other);
        }

        @Override
        public Behavior<Object> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            return supervisor.aroundReceive(context, message, new ReceiveTarget<>() {
                @Override
                public Behavior<Object> apply(TypedActorContext<?> same, Object passed) {
                    try {
                        return target.apply(same, passed);
                    } catch (Throwable e) {
                        caught = e;
                        throw e;
                    }
                }

                @Override
                public void signalRestart(TypedActorContext<?> same) {
                    target.signalRestart(same);
                }
            });
        }

        @Override
        public Behavior<Object> aroundSignal(
                TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            return supervisor.aroundSignal(context, signal, (same, passed) -> {
                try {
                    return target.apply(same, passed);
                } catch (Throwable e) {
                    caught = passed instanceof PreRestart || passed instanceof PostStop ? caught : e;
                    throw e;
                }
            });
        }
    }
}
