package io.swell.replica.streams;

import io.swell.replica.Emitter;
import io.swell.replica.RequestContext;
import io.swell.replica.threads.SpareThreads;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Flow;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Flow.Publisher} of a stream that blocking code writes with an {@link Emitter}. It has no buffer: the writer waits until
 * its subscriber requests an element.
 */
public final class WrittenPublisher<T> implements Flow.Publisher<T> {

    private final Emitter.Writer<T> writer;

    /** An operator of a library may subscribe on a thread that has no request. */
    private final Optional<RequestContext> createdFor = RequestContext.current();

    public WrittenPublisher(Emitter.Writer<T> writer) {
        this.writer = Objects.requireNonNull(writer, "a writer must not be null");
    }

    @Override
    public void subscribe(Flow.Subscriber<? super T> subscriber) {
        Objects.requireNonNull(subscriber, "a subscriber must not be null");
        RequestContext request = RequestContext.current().or(() -> createdFor).orElse(null);
        Emitter.Writer<T> inRequest = request == null ? writer : out -> writeWithin(request, out);
        SpareThreads.elsewhere().execute(() -> write(inRequest, subscriber));
    }

    private void writeWithin(RequestContext request, Emitter<T> out) throws Exception {
        Optional<Exception> thrown = request.within(() -> {
            try {
                writer.writeTo(out);
                return Optional.empty();
            } catch (Exception e) {
                return Optional.of(e);
            }
        });
        if (thrown.isPresent()) {
            throw thrown.get();
        }
    }

    /** The same stream, whose {@code subscribe} runs the writer and returns when that has ended. */
    Flow.Publisher<T> onSubscribingThread() {
        return subscriber -> write(writer, subscriber);
    }

    private static <T> void write(Emitter.Writer<T> writer, Flow.Subscriber<? super T> subscriber) {
        Demand demand = new Demand();
        subscriber.onSubscribe(demand);
        Throwable failure = null;
        try {
            CheckedEmitter.write(writer, element -> {
                demand.takeOne();
                subscriber.onNext(element);
            });
        } catch (Throwable e) {
            failure = e;
        }
        demand.signalEnd(subscriber, failure);
    }

    private static final class Demand implements Flow.Subscription {

        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();
        private long elements;
        private volatile boolean isCancelled;
        private volatile @Nullable IllegalArgumentException wrongRequest;

        @Override
        public void request(long more) {
            lock.lock();
            try {
                if (more <= 0) {
                    wrongRequest = new IllegalArgumentException("a request must be positive (rule 3.9), was: " + more);
                } else {
                    elements = elements + more < 0 ? Long.MAX_VALUE : elements + more;
                }
                changed.signal();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void cancel() {
            lock.lock();
            try {
                isCancelled = true;
                changed.signal();
            } finally {
                lock.unlock();
            }
        }

        void takeOne() {
            lock.lock();
            try {
                while (elements == 0 && !isCancelled && wrongRequest == null) {
                    changed.await();
                }
                if (isCancelled || wrongRequest != null) {
                    throw new CancellationException("the reader has cancelled the stream");
                }
                elements--;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the writer was interrupted");
            } finally {
                lock.unlock();
            }
        }

        void signalEnd(Flow.Subscriber<?> subscriber, @Nullable Throwable ofWriter) {
            Throwable failure = wrongRequest != null ? wrongRequest : ofWriter;
            if (isCancelled) {
                return;
            } else if (failure != null) {
                subscriber.onError(failure);
            } else {
                subscriber.onComplete();
            }
        }
    }
}
