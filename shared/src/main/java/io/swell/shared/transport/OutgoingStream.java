package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.JsonRouting;
import java.io.NotSerializableException;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stream of user code that nobody has subscribed to yet.
 *
 * @param asAnswer what to send for an error that the caller expects; empty for any other
 * @param routing for a call in JSON, as in its other answers
 */
public record OutgoingStream(
        Flow.Publisher<?> publisher,
        Elements elements,
        Function<Throwable, Optional<Object>> asAnswer,
        @Nullable JsonRouting routing) {

    /** Gives an element the form in which it is sent. */
    public interface Elements {
        TypedValue of(Object element) throws NotSerializableException;
    }

    public OutgoingStream(
            Flow.Publisher<?> publisher, DeclaredType elements, Function<Throwable, Optional<Object>> asAnswer) {
        this(publisher, elements::of, asAnswer, null);
    }

    /** Elements of this type as JSON, each in one line. */
    public static Elements inJson(Type type, ActorSystem<?> system) {
        PayloadJson json = PayloadJson.get(system);
        DeclaredType text = PayloadFormat.get(system).text();
        // Only a raw value can have a line break, which is then white space.
        return element -> text.of(json.write(element, type).replace('\n', ' ').replace('\r', ' '));
    }

    public static boolean isStream(Class<?> type) {
        return Flow.Publisher.class.isAssignableFrom(type) || Source.class.isAssignableFrom(type);
    }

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
