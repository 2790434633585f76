package io.swell.replica.streams;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Source;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.transport.OutgoingStream;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Publisher;

/** The types in which methods and handlers may return a stream. */
public final class StreamTypes {

    /** The first type parameter of each is that of its elements. Reactor's {@code Flux} is a {@link Publisher}. */
    private static final List<Class<?>> ALL =
            List.of(Flow.Publisher.class, Source.class, Stream.class, Publisher.class);

    private static final String MAY_HAVE_DROPPED =
            "the stream may lack elements: a SubmissionPublisher drops what is submitted before its subscriber has arrived."
                    + " Write the stream with io.swell.replica.Emitter, or return a java.util.stream.Stream";

    private StreamTypes() {}

    public static boolean isStream(Class<?> type) {
        for (Class<?> stream : ALL) {
            if (stream.isAssignableFrom(type)) {
                return true;
            }
        }
        return false;
    }

    /** The type of a stream's elements; any other type itself. */
    public static Type elementsOf(Type type) {
        return ALL.stream()
                .filter(stream -> stream.isAssignableFrom(GenericTypes.rawClass(type)))
                .findFirst()
                .map(stream -> GenericTypes.of(type).resolve(stream.getTypeParameters()[0]))
                .orElse(type);
    }

    /**
     * A publisher for one subscriber, whose {@code subscribe} may block until the stream has ended.
     *
     * @throws IllegalArgumentException for what is no stream
     */
    public static Flow.Publisher<?> publisherOf(@Nullable Object stream, ActorSystem<?> system) {
        if (stream instanceof WrittenPublisher<?> written) {
            return written.onSubscribingThread();
        } else if (stream instanceof Stream<?> elements) {
            return readAndClose(elements).onSubscribingThread();
        } else if (stream instanceof SubmissionPublisher<?> submitted && !knowsItsSubscribers(submitted)) {
            return subscriber -> submitted.subscribe(new NeverComplete(subscriber));
        } else if (stream instanceof Flow.Publisher<?> publisher) {
            return publisher;
        } else if (stream instanceof Source<?, ?> source) {
            return OutgoingStream.publisherOf(source, system);
        } else if (stream instanceof Publisher<?> publisher) {
            return FlowAdapters.toFlowPublisher(publisher);
        }
        throw new IllegalArgumentException("a stream must be a Stream, a publisher or a Source, was "
                + (stream == null ? "null" : "a " + stream.getClass().getName()));
    }

    /** Not by its iterator, which reads all that a {@code flatMap} gives for one element into memory. */
    private static <T> WrittenPublisher<T> readAndClose(Stream<T> elements) {
        return new WrittenPublisher<>(out -> {
            try (elements) {
                elements.sequential().forEachOrdered(out::emit);
            }
        });
    }

    /** A subclass that overrides {@code subscribe} can begin to submit there. */
    private static boolean knowsItsSubscribers(SubmissionPublisher<?> publisher) {
        return Arrays.stream(publisher.getClass().getMethods())
                .anyMatch(
                        it -> it.getName().equals("subscribe") && it.getDeclaringClass() != SubmissionPublisher.class);
    }

    /** The publisher is not refused, since an endless feed, which readers join at any time, is a right use of it. */
    private record NeverComplete(Flow.Subscriber<Object> subscriber) implements Flow.Subscriber<Object> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscriber.onSubscribe(subscription);
        }

        @Override
        public void onNext(Object element) {
            subscriber.onNext(element);
        }

        @Override
        public void onError(Throwable failure) {
            subscriber.onError(failure);
        }

        @Override
        public void onComplete() {
            subscriber.onError(new IllegalStateException(MAY_HAVE_DROPPED));
        }
    }
}
