package io.swell.replica;

import io.swell.replica.threads.SpareThreads;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.trace.ThreadContext;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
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
 * leaves. One batch runs at a time while the next fills. It has a thread of its own, so methods may block until it is done. A request
 * whose caller has given up is left out.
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

    /** As {@link AllAtOnce}, for the requests of one key. */
    @FunctionalInterface
    public interface AllOfKey<K, Q, A> {
        List<? extends A> answer(K key, List<Q> requests) throws Exception;
    }

    /** As {@link EachItem}, for the requests of one key. */
    @FunctionalInterface
    public interface EachItemOfKey<K, Q, A> {
        void answer(K key, List<Item<Q, A>> items) throws Exception;
    }

    /** One request of a batch. Its caller is answered as soon as it is, and only once. */
    public static final class Item<Q, A> {

        private final Q request;
        private final Object key;
        private final @Nullable RequestContext context;
        private final long dueNanos;
        private final ThreadContext thread = ThreadContext.current();
        private final CompletableFuture<A> answer = new CompletableFuture<>();

        private Item(Q request, Object key, @Nullable RequestContext context, long dueNanos) {
            this.request = request;
            this.key = key;
            this.context = context;
            this.dueNanos = dueNanos;
        }

        public Q request() {
            return request;
        }

        public void answer(A value) {
            thread.run(() -> answer.complete(value));
        }

        public void fail(Throwable failure) {
            thread.run(() -> answer.completeExceptionally(failure));
        }

        /** Whether nobody waits for its answer any more. */
        public boolean isAbandoned() {
            return answer.isDone() || (context != null && context.isAbandoned());
        }
    }

    private static final Object NO_KEY = new Object();

    private final Function<? super Q, ?> keyOf;
    private final EachItem<Q, A> work;
    private final Executor executor;
    private final int maxSize;
    private final long maxWaitNanos;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** By key, oldest first. No set is empty. */
    private final Map<Object, Set<Item<Q, A>>> waiting = new HashMap<>();

    private boolean hasThread;

    /** Until when the thread sleeps, if it does. */
    private long wakeNanos;

    private volatile long lastBatchNanos;

    private Batcher(ReplicaContext replica, Function<? super Q, ?> keyOf, EachItem<Q, A> work) {
        BatchConfig config = replica.batch();
        this.keyOf = keyOf;
        this.work = work;
        this.executor = SpareThreads.of(replica);
        this.maxSize = config.maxSize().orElse(Integer.MAX_VALUE);
        this.maxWaitNanos = config.maxWait().toNanos();
    }

    /** For work that succeeds or fails as a whole. */
    public static <Q, A> Batcher<Q, A> of(ReplicaContext replica, AllAtOnce<Q, A> work) {
        return ofItems(replica, items -> answerAll(items, work));
    }

    /** For work in which single requests may fail, or be answered early. */
    public static <Q, A> Batcher<Q, A> ofItems(ReplicaContext replica, EachItem<Q, A> work) {
        return new Batcher<>(replica, request -> NO_KEY, work);
    }

    /**
     * As {@link #of}, but a batch has only requests with equal keys, such as those for one model. Of the batches that are full or due,
     * the one that is due first runs first, so a busy key cannot starve another.
     *
     * @param key must not return null
     */
    public static <K, Q, A> Batcher<Q, A> byKey(
            ReplicaContext replica, Function<? super Q, ? extends K> key, AllOfKey<K, Q, A> work) {
        return Batcher.<K, Q, A>ofItemsByKey(
                replica, key, (common, items) -> answerAll(items, requests -> work.answer(common, requests)));
    }

    /** As {@link #ofItems}, with keys as in {@link #byKey}. */
    @SuppressWarnings("unchecked") // the function has returned the key
    public static <K, Q, A> Batcher<Q, A> ofItemsByKey(
            ReplicaContext replica, Function<? super Q, ? extends K> key, EachItemOfKey<K, Q, A> work) {
        return new Batcher<>(replica, key, items -> work.answer((K) items.getFirst().key, items));
    }

    private static <Q, A> void answerAll(List<Item<Q, A>> items, AllAtOnce<Q, A> work) throws Exception {
        List<? extends A> answers =
                work.answer(items.stream().map(Item::request).toList());
        if (answers.size() != items.size()) {
            throw new IllegalStateException(
                    "a batch of " + items.size() + " requests got " + answers.size() + " answers");
        }
        Iterator<? extends A> inOrder = answers.iterator();
        items.forEach(item -> item.answer(inOrder.next()));
    }

    /** Adds a request to the next batch, with the deadline and the cancellation of {@link RequestContext#current}. */
    public CompletionStage<A> submit(Q request) {
        RequestContext context = RequestContext.current().orElse(null);
        long waitNanos = context == null
                ? maxWaitNanos
                : Math.min(maxWaitNanos, (context.remaining().toNanos() - lastBatchNanos) / 2);
        Object key = Objects.requireNonNull(keyOf.apply(request), "the key of a batch must not be null");
        Item<Q, A> item = new Item<>(request, key, context, System.nanoTime() + waitNanos);
        if (add(item)) {
            executor.execute(() -> ThreadContext.NONE.run(this::runBatches));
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
            Set<Item<Q, A>> ofKey = waiting.computeIfAbsent(item.key, key -> new LinkedHashSet<>());
            ofKey.add(item);
            if (ofKey.size() >= maxSize || item.dueNanos - wakeNanos < 0) {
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
            wasWaiting = remove(item);
            changed.signal();
        } finally {
            lock.unlock();
        }
        if (wasWaiting) {
            decline(item);
        }
    }

    private boolean remove(Item<Q, A> item) {
        Set<Item<Q, A>> ofKey = waiting.get(item.key);
        boolean wasWaiting = ofKey != null && ofKey.remove(item);
        if (ofKey != null && ofKey.isEmpty()) {
            waiting.remove(item.key);
        }
        return wasWaiting;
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
            while (!waiting.isEmpty()) {
                long nowNanos = System.nanoTime();
                Item<Q, A> first = dueFirst(1);
                long leftNanos = Objects.requireNonNull(first).dueNanos - nowNanos;
                Item<Q, A> ready = leftNanos <= 0 ? first : dueFirst(maxSize);
                wakeNanos = first.dueNanos;
                if (ready != null) {
                    return takeBatch(ready.key);
                }
                sleep(leftNanos);
            }
            hasThread = false;
            return List.of();
        } finally {
            lock.unlock();
        }
    }

    /** The request that is due first, among the keys that have at least so many; null for none. */
    private @Nullable Item<Q, A> dueFirst(int fewest) {
        Item<Q, A> first = null;
        for (Set<Item<Q, A>> ofKey : waiting.values()) {
            if (ofKey.size() >= fewest) {
                for (Item<Q, A> item : ofKey) {
                    first = first == null || item.dueNanos - first.dueNanos < 0 ? item : first;
                }
            }
        }
        return first;
    }

    private List<Item<Q, A>> takeBatch(Object key) {
        List<Item<Q, A>> batch =
                Objects.requireNonNull(waiting.get(key)).stream().limit(maxSize).toList();
        batch.forEach(this::remove);
        return batch;
    }

    @SuppressWarnings("WaitNotInLoop") // its caller loops
    private void sleep(long nanos) {
        try {
            changed.awaitNanos(nanos);
        } catch (InterruptedException _) {
            // Requests still wait for their batch, and the wait is short.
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
                    item.thread.run(() -> item.answer.cancel(false));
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
