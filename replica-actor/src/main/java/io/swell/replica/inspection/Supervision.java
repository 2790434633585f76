package io.swell.replica.inspection;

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
 * Akka has no hook for either, so a catcher goes below each supervisor in the actor's stack of interceptors. It must not go around one,
 * since Akka names the actor's logger after the class that calls the supervisor. The actor's thread only.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class Supervision {

    private final Catcher catcher = new Catcher();
    private @Nullable Throwable caught;
    private boolean isEmptied;

    /** Returns a started behavior that acts the same. To be called with each new behavior of the actor. */
    public Behavior<Object> watch(Behavior<Object> behavior) {
        return watch(behavior, false);
    }

    /** Akka rebuilds the stack with each new behavior, and may drop a catcher or leave one without its supervisor. */
    private Behavior<Object> watch(Behavior<Object> behavior, boolean isSupervised) {
        Behavior<Object> own = withoutCatcher(behavior);
        Behavior<Object> watched = own;
        InterceptorImpl<Object, Object> layer = asLayer(own);
        if (layer == null) {
            isEmptied = isSupervised && own == Behaviors.empty();
        } else {
            Behavior<Object> nested =
                    watch(layer.nestedBehavior(), (Object) layer.interceptor() instanceof AbstractSupervisor<?, ?>);
            watched = nested == layer.nestedBehavior() ? own : new InterceptorImpl<>(layer.interceptor(), nested);
        }
        if (!isSupervised) {
            return watched;
        }
        return own != behavior && watched == own ? behavior : new InterceptorImpl<>(catcher, watched);
    }

    private Behavior<Object> withoutCatcher(Behavior<Object> behavior) {
        InterceptorImpl<Object, Object> layer = asLayer(behavior);
        return layer != null && catcher.equals(layer.interceptor()) ? layer.nestedBehavior() : behavior;
    }

    @SuppressWarnings("unchecked") // as unchecked as in Akka
    private static @Nullable InterceptorImpl<Object, Object> asLayer(Behavior<Object> behavior) {
        return behavior instanceof InterceptorImpl<?, ?> layer ? (InterceptorImpl<Object, Object>) layer : null;
    }

    /** A typed supervisor replaces its actor with the empty behavior until a setup has returned. */
    public boolean isRestarting() {
        return isEmptied;
    }

    /** What the actor has thrown since the last call. */
    public @Nullable Throwable takeFailure() {
        Throwable failure = caught;
        caught = null;
        return failure;
    }

    /** Notes the exceptions that pass it on their way to a supervisor. */
    private final class Catcher extends BehaviorInterceptor<Object, Object> {

        Catcher() {
            super(Object.class);
        }

        @Override
        public Behavior<Object> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            try {
                return target.apply(context, message);
            } catch (Throwable e) {
                caught = e;
                throw e;
            }
        }

        @Override
        public Behavior<Object> aroundSignal(
                TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            try {
                return target.apply(context, signal);
            } catch (Throwable e) {
                caught = signal instanceof PreRestart || signal instanceof PostStop ? caught : e;
                throw e;
            }
        }
    }
}
