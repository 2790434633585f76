package io.swell.replica;

import io.swell.shared.config.BatchConfig;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Collects a replica's requests into batches, by the deployment's {@code batch} settings. Thread-safe.
 *
 * <pre>{@code
 * Batcher<String, float[]> batches = Batcher.of(replica, model::embedAll);
 *
 * public CompletionStage<float[]> embed(String text) {
 *     return batches.submit(text);
 * }
 * }</pre>
 *
 * <p>A batch begins when it is full, or when one of its requests has waited for {@code max-wait} or for half of the time that its deadline
 * leaves. One batch runs at a time, on the replica's executor, while the next fills. A request whose caller has given up is left out.
 *
 * @param <Q> type of the requests
 * @param <A> type of the answers
 */
public final class Batcher<Q, A> {

    /** Answers all requests of a batch. It may block. What it throws fails them all. */
    @FunctionalInterface
    public interface AllAtOnce<Q, A> {
        /** Returns one answer for each request, in their order. */
        List<? extends A> answer(List<Q> requests) throws Exception;
    }

    /** Answers or fails each item of a batch before it returns. It may block. What it throws fails those that are left. */
    @FunctionalInterface
    public interface EachItem<Q, A> {
        void answer(List<Item<Q, A>> items) throws Exception;
    }

    /** One request of a batch. Its caller is answered as soon as it is, and only once. */
    public static final class Item<Q, A> {

        private final Q request;
        private final @Nullable RequestContext context;
        private final long dueNanos;
        private final CompletableFuture<A> answer = new CompletableFuture<>();

        private Item(Q request, @Nullable RequestContext context, long dueNanos) {
            this.request = request;
            this.context = context;
            this.dueNanos = dueNanos;
        }

        public Q request() {
            return request;
        }

        public void answer(A value) {
            answer.complete(value);
        }

        public void fail(Throwable failure) {
            answer.completeExceptionally(failure);
        }

        /** Whether nobody waits for its answer any more. */
        public boolean isAbandoned() {
            return answer.isDone() || (context != null && context.isAbandoned());
        }
    }

    private final EachItem<Q, A> work;
    private final Executor executor;
    private final int maxSize;
    private final long maxWaitNanos;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<Item<Q, A>> waiting = new LinkedHashSet<>();
    private boolean hasThread;

    /** Until when the thread sleeps, if it does. */
    private long wakeNanos;

    private volatile long lastBatchNanos;

    private Batcher(ReplicaContext replica, EachItem<Q, A> work) {
        BatchConfig config = replica.batch();
        this.work = work;
        this.executor = replica.executor();
        this.maxSize = config.maxSize().orElse(Integer.MAX_VALUE);
        this.maxWaitNanos = config.maxWait().toNanos();
    }

    /** For work that succeeds or fails as a whole. */
    public static <Q, A> Batcher<Q, A> of(ReplicaContext replica, AllAtOnce<Q, A> work) {
        return new Batcher<>(replica, items -> {
            List<? extends A> answers =
                    work.answer(items.stream().map(Item::request).toList());
            if (answers.size() != items.size()) {
                throw new IllegalStateException(
                        "a batch of " + items.size() + " requests got " + answers.size() + " answers");
            }
            Iterator<? extends A> inOrder = answers.iterator();
            items.forEach(item -> item.answer(inOrder.next()));
        });
    }

    /** For work in which single requests may fail, or be answered early. */
    public static <Q, A> Batcher<Q, A> ofItems(ReplicaContext replica, EachItem<Q, A> work) {
        return new Batcher<>(replica, work);
    }

    /** Adds a request to the next batch, with the deadline and the cancellation of {@link RequestContext#current}. */
    public CompletionStage<A> submit(Q request) {
        RequestContext context = RequestContext.current().orElse(null);
        long waitNanos = context == null
                ? maxWaitNanos
                : Math.min(maxWaitNanos, (context.remaining().toNanos() - lastBatchNanos) / 2);
        Item<Q, A> item = new Item<>(request, context, System.nanoTime() + waitNanos);
        if (add(item)) {
            executor.execute(this::runBatches);
        }
        if (context != null) {
            context.onAbandoned(() -> withdraw(item));
        }
        return item.answer;
    }

    /** Returns whether a thread must be started. */
    private boolean add(Item<Q, A> item) {
        lock.lock();
        try {
            waiting.add(item);
            if (waiting.size() >= maxSize || item.dueNanos - wakeNanos < 0) {
                changed.signal();
            }
            boolean isFirst = !hasThread;
            hasThread = true;
            return isFirst;
        } finally {
            lock.unlock();
        }
    }

    /** Frees the request's slot at once. One whose batch has begun keeps it. */
    private void withdraw(Item<Q, A> item) {
        boolean wasWaiting;
        lock.lock();
        try {
            wasWaiting = waiting.remove(item);
            changed.signal();
        } finally {
            lock.unlock();
        }
        if (wasWaiting) {
            decline(item);
        }
    }

    private static void decline(Item<?, ?> item) {
        item.fail(new TryAgain("its caller gave up while it waited for a batch"));
    }

    private void runBatches() {
        for (List<Item<Q, A>> next = awaitBatch(); !next.isEmpty(); next = awaitBatch()) {
            next.stream().filter(Item::isAbandoned).forEach(Batcher::decline);
            run(next.stream().filter(item -> !item.answer.isDone()).toList());
        }
    }

    /** The thread waits itself, since Akka's timer may be 10 ms late. Empty if nothing waits, and the thread must end. */
    private List<Item<Q, A>> awaitBatch() {
        lock.lock();
        try {
            while (!waiting.isEmpty() && waiting.size() < maxSize) {
                long nowNanos = System.nanoTime();
                long leftNanos = waiting.stream()
                        .mapToLong(item -> item.dueNanos - nowNanos)
                        .min()
                        .orElseThrow();
                wakeNanos = nowNanos + leftNanos;
                if (leftNanos <= 0 || !sleep(leftNanos)) {
                    break;
                }
            }
            List<Item<Q, A>> batch = new ArrayList<>();
            for (Iterator<Item<Q, A>> oldest = waiting.iterator(); oldest.hasNext() && batch.size() < maxSize; ) {
                batch.add(oldest.next());
                oldest.remove();
            }
            hasThread = !batch.isEmpty();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if it was interrupted. */
    @SuppressWarnings("WaitNotInLoop") // its caller loops
    private boolean sleep(long nanos) {
        try {
            changed.awaitNanos(nanos);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    private void run(List<Item<Q, A>> batch) {
        if (batch.isEmpty()) {
            return;
        }
        long begunNanos = System.nanoTime();
        try {
            work.answer(batch);
            for (Item<Q, A> item : batch) {
                if (item.isAbandoned() && !item.answer.isDone()) {
                    item.answer.cancel(false);
                } else if (!item.answer.isDone()) {
                    item.fail(new IllegalStateException("its batch ended without answering it"));
                }
            }
        } catch (Throwable e) {
            batch.forEach(item -> item.fail(e));
        }
        lastBatchNanos = System.nanoTime() - begunNanos;
    }
}
