package io.swell.replica.streams;

import io.swell.shared.trace.ParentRequest;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Turns a publisher into a blocking iteration, whose thread waits for each element. A stream keeps a slot of its replica, so one that
 * its reader has forgotten to close is cancelled when it is garbage collected.
 */
public final class StreamLoop<T> extends Spliterators.AbstractSpliterator<T> {

    /** Elements that may wait here. They are requested in halves. */
    private static final int AHEAD = 16;

    private static final Cleaner FORGOTTEN = Cleaner.create();

    /** @param failure null if the stream is complete */
    private record End(@Nullable Throwable failure) {}

    private final Inbox inbox = new Inbox();
    private final Cleaner.Cleanable closing = FORGOTTEN.register(this, inbox::cancel);
    private @Nullable End end;
    private int taken;

    StreamLoop(Flow.Publisher<? extends T> publisher) {
        super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
        publisher.subscribe(inbox);
    }

    /** Subscribes now. */
    public static <T> Stream<T> read(Flow.Publisher<? extends T> publisher) {
        StreamLoop<T> loop = new StreamLoop<>(publisher);
        return StreamSupport.stream(loop, false).onClose(loop::close);
    }

    @Override
    @SuppressWarnings("unchecked") // the inbox has only the publisher's elements and ends
    public boolean tryAdvance(Consumer<? super T> action) {
        try {
            Object next = end != null ? end : inbox.take();
            if (next instanceof End last) {
                end = last;
                close();
                throwIfFailed(last.failure());
                return false;
            }
            if (++taken == AHEAD / 2) {
                taken = 0;
                inbox.subscription.join().request(AHEAD / 2);
            }
            action.accept((T) next);
            return true;
        } catch (RuntimeException | Error e) {
            close(); // a pipeline cannot go on after this
            throw e;
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private static void throwIfFailed(@Nullable Throwable failure) {
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        } else if (failure != null) {
            throw new CompletionException(failure);
        }
    }

    void close() {
        closing.clean();
    }

    /** Must not refer to the loop, which could then never be collected. */
    private static final class Inbox implements Flow.Subscriber<Object> {

        private final BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
        private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
        private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
        private boolean isAdopted;

        /** A method that waits here for a request that is cancelled would keep its slot until the next element. */
        Object take() {
            ParentRequest request = isAdopted ? null : ParentRequest.current();
            if (request != null) {
                isAdopted = true;
                request.adopt(cancelled, this::cancel);
            }
            try {
                Object next = cancelled.isDone() ? null : signals.take();
                if (next != null && !cancelled.isDone()) {
                    return next;
                }
                return new End(new CancellationException("the stream was closed, or its reader's request cancelled"));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return new End(new CancellationException("the reader of the stream was interrupted"));
            }
        }

        void cancel() {
            if (cancelled.complete(null)) {
                signals.add(new End(null)); // wakes the reader
                var _ = subscription.thenAccept(Flow.Subscription::cancel);
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            if (subscription.complete(Objects.requireNonNull(given))) {
                given.request(AHEAD);
            } else {
                given.cancel();
            }
        }

        @Override
        public void onNext(Object element) {
            signals.add(element);
        }

        @Override
        public void onError(Throwable failure) {
            signals.add(new End(Objects.requireNonNull(failure)));
        }

        @Override
        public void onComplete() {
            signals.add(new End(null));
        }
    }
}
