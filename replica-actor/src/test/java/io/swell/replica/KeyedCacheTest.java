package io.swell.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.replica.KeyedCache.Lease;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class KeyedCacheTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Object> hits = new ArrayList<>();
    private final List<String> loaded = new ArrayList<>();
    private final List<String> closed = new ArrayList<>();
    private final ReplicaContext replica = (ReplicaContext) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicaContext.class},
            (proxy, method, arguments) ->
                    method.getName().equals("executor") ? (Executor) tasks::add : hits.add(arguments[0]));
    private final KeyedCache<String, AutoCloseable> cache = KeyedCache.of(replica, 2, key -> {
        loaded.add(key);
        if (key.equals("broken")) {
            throw new IOException("no such index");
        }
        return () -> closed.add(key);
    });

    @Test
    void requestsThatWaitTogetherShareOneLoad() {
        CompletableFuture<Lease<AutoCloseable>> first = cache.getAsync("a").toCompletableFuture();
        CompletableFuture<Lease<AutoCloseable>> second = cache.getAsync("a").toCompletableFuture();
        tasks.forEach(Runnable::run);

        assertThat(first.join().value()).isSameAs(second.join().value());
        assertThat(loaded).containsExactly("a");
        assertThat(hits).containsExactly(false, true);
    }

    @Test
    void theValueThatWasUsedLongestAgoIsClosed() {
        use("a", "b", "a", "c");

        assertThat(closed).containsExactly("b");
    }

    @Test
    void aValueInUseStaysOpen() {
        Lease<AutoCloseable> lease = cache.get("a");
        use("b", "c");
        cache.close();
        assertThat(closed).containsExactly("b", "c");

        lease.close();
        lease.close();

        assertThat(closed).containsExactly("b", "c", "a");
    }

    @Test
    void aFailedLoadIsRepeatedAndPushesOutNothing() {
        use("a", "b");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> cache.get("broken")).hasCauseInstanceOf(IOException.class);
        }
        use("a", "b");

        assertThat(loaded).containsExactly("a", "b", "broken", "broken");
        assertThat(closed).isEmpty();
    }

    private void use(String... keys) {
        List.of(keys).forEach(key -> cache.get(key).close());
    }
}
