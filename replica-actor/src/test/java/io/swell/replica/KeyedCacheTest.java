package io.swell.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.replica.KeyedCache.Lease;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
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

    @Test
    void furtherKeysLoadInTurnAlsoAfterAFailure() {
        List<CompletableFuture<Lease<AutoCloseable>>> leases = Stream.of("broken", "a", "b", "c", "b")
                .map(key -> cache.getAsync(key).toCompletableFuture())
                .toList();

        for (int ended = 0; ended < 4; ended++) {
            assertThat(tasks).as("loads that have begun").hasSize(Math.min(4, ended + 2));
            tasks.get(ended).run();
        }

        assertThat(loaded).containsExactly("broken", "a", "b", "c");
        assertThat(leases.subList(1, 5)).allMatch(lease -> lease.isDone() && !lease.isCompletedExceptionally());
    }

    @Test
    void loadsOneAfterTheOtherNeverWait() {
        use("a", "b", "c", "d", "e", "a");

        assertThat(loaded).hasSize(6);
        assertThat(tasks).isEmpty();
    }

    @Test
    void aLoaderThatNeedsAWaitingKeyLoadsItItself() {
        AtomicReference<KeyedCache<String, String>> self = new AtomicReference<>();
        self.set(KeyedCache.of(
                replica,
                5,
                1,
                key -> key.equals("base")
                        ? key
                        : key + " on "
                                + Objects.requireNonNull(self.get()).get("base").value()));
        KeyedCache<String, String> layers = Objects.requireNonNull(self.get());
        CompletableFuture<Lease<String>> tuned = layers.getAsync("tuned").toCompletableFuture();
        CompletableFuture<Lease<String>> base = layers.getAsync("base").toCompletableFuture();

        tasks.get(0).run();

        assertThat(tuned.join().value()).isEqualTo("tuned on base");
        assertThat(base).isCompleted();
        assertThat(tasks).hasSize(1);
    }

    @Test
    void closingFailsTheRequestsWhoseLoadsHaveNotBegun() {
        Stream.of("a", "b").forEach(cache::getAsync);
        CompletableFuture<Lease<AutoCloseable>> third = cache.getAsync("c").toCompletableFuture();

        cache.close();

        assertThatThrownBy(third::join).hasMessageContaining("closed");
    }

    private void use(String... keys) {
        List.of(keys).forEach(key -> cache.get(key).close());
    }
}
