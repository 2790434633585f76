package io.swell.replica.streams;

import io.swell.replica.Emitter;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The source of a Java stream that blocking code writes with an {@link Emitter}. Read all at once, as a replica does, the writer runs
 * on the reader's thread. Only a reader that takes them one by one needs a second thread.
 */
public final class WrittenStream<T> extends Spliterators.AbstractSpliterator<T> {

    private final Emitter.Writer<T> writer;
    private final WrittenPublisher<T> publisher;
    private volatile @Nullable StreamLoop<T> oneByOne;
    private boolean isWritten;

    private WrittenStream(Emitter.Writer<T> writer) {
        super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
        this.writer = writer;
        this.publisher = new WrittenPublisher<>(writer);
    }

    public static <T> Stream<T> of(Emitter.Writer<T> writer) {
        WrittenStream<T> elements = new WrittenStream<>(writer);
        return StreamSupport.stream(elements, false).onClose(elements::close);
    }

    @Override
    public boolean tryAdvance(Consumer<? super T> action) {
        if (isWritten) {
            return false;
        }
        StreamLoop<T> loop = oneByOne;
        if (loop == null) {
            loop = new StreamLoop<>(publisher);
            oneByOne = loop;
        }
        return loop.tryAdvance(action);
    }

    @Override
    public void forEachRemaining(Consumer<? super T> action) {
        if (oneByOne != null || isWritten) {
            super.forEachRemaining(action);
            return;
        }
        isWritten = true;
        try {
            CheckedEmitter.write(writer, action);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    private void close() {
        StreamLoop<T> loop = oneByOne;
        if (loop != null) {
            loop.close();
        }
    }
}
