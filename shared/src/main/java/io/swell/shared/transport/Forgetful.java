package io.swell.shared.transport;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Avoids a memory leak by starting an actor whose {@code ActorRef} does not keep its arguments. A ref keeps its actor's first
 * behavior, and Artery caches refs long after their actors have ended; so subscribers and publishers would stay in memory (Reactive
 * Streams, rule 3.13).
 */
final class Forgetful {

    private Forgetful() {}

    /** As {@link Behaviors#setup}, for one actor that is never restarted. */
    static <T> Behavior<T> setup(Function<ActorContext<T>, Behavior<T>> factory) {
        AtomicReference<Function<ActorContext<T>, Behavior<T>>> once = new AtomicReference<>(factory);
        return Behaviors.setup(
                context -> Objects.requireNonNull(once.getAndSet(null)).apply(context));
    }
}
