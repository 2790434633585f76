package io.swell.replica;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * What a replica has loaded for its keys, such as an index for each tenant. Thread-safe.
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

    private static final class Entry<V> {
        final CompletableFuture<V> value = new CompletableFuture<>();

        /** Its leases, the loader while that runs, and the cache while that keeps it. */
        int holders = 2;

        boolean isLoaded;
    }

    private final ReplicaContext replica;
    private final int most;
    private final Loader<? super K, ? extends V> loader;

    /** The one that was used longest ago comes first. */
    private final Map<K, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);

    private int loaded;
    private boolean isClosed;

    private KeyedCache(ReplicaContext replica, int most, Loader<? super K, ? extends V> loader) {
        this.replica = replica;
        this.most = most;
        this.loader = loader;
    }

    /** A cache that keeps {@code most} values. Close it when the replica stops. */
    public static <K, V> KeyedCache<K, V> of(ReplicaContext replica, int most, Loader<? super K, ? extends V> loader) {
        if (most < 1) {
            throw new IllegalArgumentException("a cache must keep at least 1 value, was: " + most);
        }
        return new KeyedCache<>(replica, most, loader);
    }

    /**
     * Waits for the value of a key.
     *
     * @throws java.util.concurrent.CompletionException with what the loader threw. The caller of a service gets that cause
     */
    public Lease<V> get(K key) {
        return lease(key, Runnable::run).join();
    }

    /** The same for code that must not block: the key is loaded on the replica's executor. */
    public CompletionStage<Lease<V>> getAsync(K key) {
        return lease(key, replica.executor()).minimalCompletionStage();
    }

    private CompletableFuture<Lease<V>> lease(K key, Executor loading) {
        Objects.requireNonNull(key, "key must not be null");
        Entry<V> known;
        Entry<V> entry;
        synchronized (this) {
            if (isClosed) {
                throw new IllegalStateException("the cache is closed");
            }
            known = entries.get(key);
            entry = known != null ? known : new Entry<>();
            entries.put(key, entry);
            entry.holders++;
        }
        replica.countKey(known != null);
        if (known == null) {
            loading.execute(() -> load(key, entry));
        }
        return entry.value.thenApply(value -> new Lease<>(value, () -> release(entry)));
    }

    private void load(K key, Entry<V> entry) {
        V value;
        try {
            value = Objects.requireNonNull(loader.load(key), "the loader returned null");
        } catch (Throwable e) {
            synchronized (this) {
                entries.remove(key, entry);
            }
            entry.value.completeExceptionally(e);
            return;
        }
        List<Entry<V>> dropped = makeRoomFor(entry);
        entry.value.complete(value);
        dropped.forEach(this::release);
        release(entry);
    }

    /** Only after a load has succeeded, so that unknown keys push out nothing. */
    private synchronized List<Entry<V>> makeRoomFor(Entry<V> entry) {
        entry.isLoaded = true;
        loaded++;
        List<Entry<V>> dropped = new ArrayList<>();
        for (Iterator<Entry<V>> oldest = entries.values().iterator(); loaded > most && oldest.hasNext(); ) {
            Entry<V> other = oldest.next();
            if (other.isLoaded && other != entry) {
                oldest.remove();
                dropped.add(other);
                loaded--;
            }
        }
        return dropped;
    }

    private void release(Entry<V> entry) {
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

    /** Drops all values. */
    @Override
    public void close() {
        List<Entry<V>> dropped;
        synchronized (this) {
            isClosed = true;
            dropped = List.copyOf(entries.values());
            entries.clear();
        }
        dropped.forEach(this::release);
    }
}
