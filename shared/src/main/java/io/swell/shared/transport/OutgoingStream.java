package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.Thrown;
import java.io.NotSerializableException;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stream of user code that nobody has subscribed to yet.
 *
 * @param errors gives the response for an error that is an answer, and a {@link Thrown} for any other
 * @param routing for a call in JSON, as in its other answers
 */
public record OutgoingStream(
        Flow.Publisher<?> publisher,
        Elements elements,
        Function<Throwable, Object> errors,
        @Nullable JsonRouting routing) {

    /** Gives an element the form in which it is sent. */
    public interface Elements {
        TypedValue of(Object element) throws NotSerializableException;
    }

    public OutgoingStream(Flow.Publisher<?> publisher, DeclaredType elements, Function<Throwable, Object> errors) {
        this(publisher, elements::of, errors, null);
    }

    /** Runs the source once for each subscriber. */
    public static <T> Flow.Publisher<T> publisherOf(Source<T, ?> source, ActorSystem<?> system) {
        return subscriber -> source.runWith(JavaFlowSupport.Sink.<T>asPublisher(AsPublisher.WITHOUT_FANOUT), system)
                .subscribe(subscriber);
    }
}
