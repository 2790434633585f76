package io.swell.replica;

import io.swell.replica.threads.SpareThreads;
import io.swell.shared.trace.ThreadContext;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A cache for what a replica loads for each routing key, such as an index for each tenant. Thread-safe.
 *
 * <pre>{@code
 * KeyedCache<String, Index> indexes = KeyedCache.of(replica, 20, Index::open);
 *
 * try (var index = indexes.get(tenant)) {
 *     return index.value().find(query);
 * }
 * }</pre>
 *
 * <p>A key is loaded once, however many requests wait for it; a failure is not remembered. The values that were used last are
 * kept. One that is dropped is closed, if it is {@link AutoCloseable}, when its last lease has ended.
 *
 * <p>A load takes memory before an older value can be dropped, so only a limited number of keys load concurrently. Others wait in
 * the order of their first requests, and are not loaded if all their requests are cancelled meanwhile.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class KeyedCache<K, V> implements AutoCloseable {

    /** Loads the value of a key. It may block, and must not return null. */
    @FunctionalInterface
    public interface Loader<K, V> {
        V load(K key) throws Exception;
    }

    /** A value that stays open until the lease is closed. */
    public static final class Lease<V> implements AutoCloseable {
        private final V value;
        private final Runnable release;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        private Lease(V value, Runnable release) {
            this.value = value;
            this.release = release;
        }

        public V value() {
            return value;
        }

        @Override
        public void close() {
            if (!isClosed.getAndSet(true)) {
                release.run();
            }
        }
    }

    private static final class Entry<K, V> {
        static final int WITHOUT_LEASES = 2;

        final K key;

        /** Of the request that has asked first. */
        final ThreadContext thread = ThreadContext.current();

        final CompletableFuture<V> value = new CompletableFuture<>();

        /** Its leases, the loader while that runs, and the cache while that keeps it. */
        int holders = WITHOUT_LEASES;

        boolean isLoaded;

        Entry(K key) {
            this.key = key;
        }
    }

    private final ReplicaContext replica;
    private final int most;
    private final int mostLoads;
    private final Loader<? super K, ? extends V> loader;

    /** The one that was used longest ago comes first. */
    private final Map<K, Entry<K, V>> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** Those whose loads wait for their turn, oldest first. */
    private final Set<Entry<K, V>> queued = new LinkedHashSet<>();

    private final ThreadLocal<Boolean> isInLoader = ThreadLocal.withInitial(() -> false);

    private int loading;
    private int loaded;
    private boolean isClosed;

    private KeyedCache(ReplicaContext replica, int most, int mostLoads, Loader<? super K, ? extends V> loader) {
        this.replica = replica;
        this.most = most;
        this.mostLoads = mostLoads;
        this.loader = loader;
    }

    /** A cache that keeps {@code most} values, and loads at most as many concurrently. Close it when the replica stops. */
    public static <K, V> KeyedCache<K, V> of(ReplicaContext replica, int most, Loader<? super K, ? extends V> loader) {
        return of(replica, most, most, loader);
    }

    /** The same with at most {@code mostLoads} concurrent loads. */
    public static <K, V> KeyedCache<K, V> of(
            ReplicaContext replica, int most, int mostLoads, Loader<? super K, ? extends V> loader) {
        if (most < 1) {
            throw new IllegalArgumentException("a cache must keep at least 1 value, was: " + most);
        }
        if (mostLoads < 1) {
            throw new IllegalArgumentException("a cache must allow at least 1 load, was: " + mostLoads);
        }
        return new KeyedCache<>(replica, most, mostLoads, loader);
    }

    /**
     * Waits for the value of a key.
     *
     * @throws java.util.concurrent.CompletionException with what the loader threw. The caller of a service gets that cause
     */
    public Lease<V> get(K key) {
        return lease(key, Runnable::run).join();
    }

    /** The same for code that must not block: the key is loaded on another thread. */
    public CompletionStage<Lease<V>> getAsync(K key) {
        CompletableFuture<Lease<V>> own = new CompletableFuture<>();
        ThreadContext thread = ThreadContext.current(); // the load may be another request's
        var _ = lease(key, SpareThreads.of(replica))
                .handle((lease, failure) ->
                        thread.get(() -> failure == null ? own.complete(lease) : own.completeExceptionally(failure)));
        return own.copy();
    }

    private CompletableFuture<Lease<V>> lease(K key, Executor threads) {
        Objects.requireNonNull(key, "key must not be null");
        Entry<K, V> known;
        Entry<K, V> entry;
        boolean begins;
        boolean isQueued;
        synchronized (this) {
            if (isClosed) {
                throw new IllegalStateException("the cache is closed");
            }
            known = entries.get(key);
            entry = known != null ? known : new Entry<>(key);
            entries.put(key, entry);
            entry.holders++;
            if (known == null) {
                queued.add(entry);
            }
            // A loader that needs another key must not wait for its own turn to end.
            begins = queued.contains(entry) && (loading < mostLoads || isInLoader.get()) && queued.remove(entry);
            loading += begins ? 1 : 0;
            isQueued = queued.contains(entry);
        }
        replica.countKey(known != null);
        CompletableFuture<Lease<V>> lease = entry.value.thenApply(value -> new Lease<>(value, () -> release(entry)));
        if (begins) {
            threads.execute(() -> entry.thread.run(() -> load(entry)));
        } else if (isQueued) {
            RequestContext.current().ifPresent(request -> request.onAbandoned(() -> withdraw(entry, lease)));
        }
        return lease;
    }

    /** Frees the slot of a cancelled request. One whose load has begun keeps it. */
    private void withdraw(Entry<K, V> entry, CompletableFuture<Lease<V>> lease) {
        synchronized (this) {
            if (!queued.contains(entry)) {
                return;
            }
            if (--entry.holders == Entry.WITHOUT_LEASES) {
                queued.remove(entry);
                entries.remove(entry.key);
            }
        }
        lease.completeExceptionally(new TryAgain("its caller gave up while it waited for a key to be loaded"));
    }

    private void load(Entry<K, V> entry) {
        boolean isNested = isInLoader.get();
        isInLoader.set(true);
        V value;
        try {
            value = Objects.requireNonNull(loader.load(entry.key), "the loader returned null");
        } catch (Throwable e) {
            synchronized (this) {
                entries.remove(entry.key, entry);
            }
            leaveLoader(isNested);
            beginNextLoad();
            entry.value.completeExceptionally(e);
            return;
        }
        leaveLoader(isNested);
        List<Entry<K, V>> dropped = makeRoomFor(entry);
        try {
            dropped.forEach(this::release); // first, so that the next load finds the memory free
        } finally {
            beginNextLoad();
            entry.value.complete(value);
        }
        release(entry);
    }

    private void leaveLoader(boolean isNested) {
        if (!isNested) {
            isInLoader.remove();
        }
    }

    /** Passes the turn of a load that has ended on. */
    private void beginNextLoad() {
        Entry<K, V> next = takeTurn();
        if (next != null) {
            SpareThreads.of(replica).execute(() -> next.thread.run(() -> load(next)));
        }
    }

    private synchronized @Nullable Entry<K, V> takeTurn() {
        if (queued.isEmpty() || loading > mostLoads) {
            loading--;
            return null;
        }
        Entry<K, V> next = queued.iterator().next();
        queued.remove(next);
        return next;
    }

    /** Only after a load has succeeded, so that unknown keys push out nothing. */
    private synchronized List<Entry<K, V>> makeRoomFor(Entry<K, V> entry) {
        entry.isLoaded = true;
        loaded++;
        List<Entry<K, V>> dropped = new ArrayList<>();
        for (Iterator<Entry<K, V>> oldest = entries.values().iterator(); loaded > most && oldest.hasNext(); ) {
            Entry<K, V> other = oldest.next();
            if (other.isLoaded && other != entry) {
                oldest.remove();
                dropped.add(other);
                loaded--;
            }
        }
        return dropped;
    }

    private void release(Entry<K, V> entry) {
        synchronized (this) {
            if (--entry.holders > 0) {
                return;
            }
        }
        try {
            if (entry.value.join() instanceof AutoCloseable value) {
                value.close();
            }
        } catch (Exception e) {
            LoggerFactory.getLogger(KeyedCache.class)
                    .warn("A cached value of replica {} cannot be closed", replica.replica(), e);
        }
    }

    /** Drops all values. Requests for keys that wait for their turn fail. */
    @Override
    public void close() {
        List<Entry<K, V>> dropped;
        List<Entry<K, V>> neverLoaded;
        synchronized (this) {
            isClosed = true;
            neverLoaded = List.copyOf(queued);
            queued.clear();
            dropped = List.copyOf(entries.values());
            entries.clear();
        }
        neverLoaded.forEach(
                entry -> entry.value.completeExceptionally(new IllegalStateException("the cache is closed")));
        dropped.forEach(this::release);
    }
}
