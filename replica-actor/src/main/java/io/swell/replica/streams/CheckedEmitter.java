package io.swell.replica.streams;

import io.swell.replica.Emitter;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Emitter} that user code writes a stream to; it passes the elements on one at a time. It remembers a failed {@link #emit}:
 * a library may swallow what its callback throws, and the stream would then look whole.
 */
final class CheckedEmitter<T> implements Emitter<T> {

    private final Consumer<? super T> sink;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable RuntimeException failure;
    private boolean hasEnded;

    private CheckedEmitter(Consumer<? super T> sink) {
        this.sink = sink;
    }

    /** Runs the writer. Returns only if the sink has taken all its elements. */
    static <T> void write(Emitter.Writer<T> writer, Consumer<? super T> sink) throws Exception {
        CheckedEmitter<T> emitter = new CheckedEmitter<>(sink);
        RuntimeException swallowed;
        try {
            writer.writeTo(emitter);
        } finally {
            swallowed = emitter.end();
        }
        if (swallowed != null) {
            throw swallowed;
        }
    }

    @Override
    public void emit(T element) {
        lock.lock();
        try {
            if (failure != null) {
                throw failure;
            } else if (hasEnded) {
                throw new IllegalStateException(
                        "the stream has ended, since its writer has returned; let the writer wait for the last element");
            }
            sink.accept(Objects.requireNonNull(element, "an element of a stream must not be null"));
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable RuntimeException end() {
        lock.lock();
        try {
            hasEnded = true;
            return failure;
        } finally {
            lock.unlock();
        }
    }
}
