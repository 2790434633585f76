package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.shared.protocol.payload.DeclaredType;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stream of user code that nobody has subscribed to yet.
 *
 * @param asAnswer what to send for an error that the caller expects; empty for any other
 */
public record OutgoingStream(
        Flow.Publisher<?> publisher, DeclaredType elements, Function<Throwable, Optional<Object>> asAnswer) {

    /** A {@code Source} runs once for each subscriber. Throws an {@link IllegalArgumentException} for what is no stream. */
    public static Flow.Publisher<?> publisherOf(@Nullable Object stream, ActorSystem<?> system) {
        if (stream instanceof Flow.Publisher<?> publisher) {
            return publisher;
        } else if (stream instanceof Source<?, ?> source) {
            return running(source, system);
        }
        throw new IllegalArgumentException("a stream must be a Flow.Publisher or a Source, was "
                + (stream == null ? "null" : "a " + stream.getClass().getName()));
    }

    private static <T> Flow.Publisher<T> running(Source<T, ?> source, ActorSystem<?> system) {
        return subscriber -> source.runWith(JavaFlowSupport.Sink.<T>asPublisher(AsPublisher.WITHOUT_FANOUT), system)
                .subscribe(subscriber);
    }
}
