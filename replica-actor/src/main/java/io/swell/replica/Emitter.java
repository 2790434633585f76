package io.swell.replica;

import io.swell.replica.streams.WrittenPublisher;
import io.swell.replica.streams.WrittenStream;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/**
 * Lets blocking code write a stream, such as a model that passes each token to a callback. Thread-safe.
 *
 * <pre>{@code
 * public Stream<String> write(String prompt) {
 *     return Emitter.stream(out -> model.generate(prompt, out::emit));
 * }
 * }</pre>
 *
 * @param <T> type of the elements
 */
public interface Emitter<T> {

    /** Writes all elements of a stream. The stream ends when it returns, and fails with what it throws. It may block. */
    @FunctionalInterface
    interface Writer<T> {
        void writeTo(Emitter<T> out) throws Exception;
    }

    /**
     * Sends an element, and waits if the reader is too far behind. Once it has thrown, the stream cannot end as a success.
     *
     * @param element not null; it must not be changed afterwards
     * @throws java.util.concurrent.CancellationException if the reader has cancelled, or this thread was interrupted
     * @throws IllegalStateException if the writer has returned
     */
    void emit(T element);

    /**
     * A stream whose writer begins when it is read. A checked exception of the writer becomes the cause of a {@link
     * java.util.concurrent.CompletionException}, which Swell unwraps.
     */
    static <T> Stream<T> stream(Writer<T> writer) {
        return WrittenStream.of(writer);
    }

    /** A publisher that runs the writer once for each subscriber, on a thread of its own. */
    static <T> Flow.Publisher<T> publisher(Writer<T> writer) {
        return new WrittenPublisher<>(writer);
    }
}
