package io.swell.handle.router;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the program has written for a stage of a stream.
 *
 * @param message makes the message for an element and a {@code replyTo}
 * @param result makes what is emitted of a reply; it throws for an error
 * @param orderKey null for none
 * @param remaining gets the number of elements that the stage has taken, and returns how many will follow; null if that is not known
 * @param timeout from the sending of a message until its reply; null for none
 */
public record StagePlan<I, O>(
        Target target,
        BiFunction<I, ActorRef<Object>, ?> message,
        Function<Object, O> result,
        @Nullable Function<? super I, ?> orderKey,
        @Nullable LongUnaryOperator remaining,
        @Nullable Duration timeout) {

    /**
     * Where its messages go.
     *
     * @param creator the replica whose code has made the stage; null for none
     * @param replyTimeout for which a reply may still come when its message has ended
     */
    public record Target(
            RouterGroups groups,
            LastingNode node,
            DeploymentId deployment,
            @Nullable ActorRef<?> creator,
            Duration replyTimeout) {}
}
