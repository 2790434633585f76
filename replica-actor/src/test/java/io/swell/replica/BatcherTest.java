package io.swell.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.swell.shared.config.BatchConfig;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The key of a request is its first letter. A batch has at most two requests. */
class BatcherTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<String> batches = new CopyOnWriteArrayList<>();

    @Test
    void aBatchHasTheRequestsOfOneKey() {
        Batcher<String, String> batcher = byLetter(Duration.ZERO);

        List<CompletableFuture<String>> answers = submit(batcher, "a1", "b1", "a2", "a3", "c1", "b2");
        tasks.forEach(Runnable::run);

        assertThat(batches).containsExactly("a[a1, a2]", "b[b1, b2]", "a[a3]", "c[c1]");
        assertThat(answers.stream().map(CompletableFuture::join))
                .containsExactly("a1!", "b1!", "a2!", "a3!", "c1!", "b2!");
    }

    @Test
    void aFullBatchDoesNotWaitForAnOlderOneThatStillFills() throws Exception {
        Batcher<String, String> batcher = byLetter(Duration.ofHours(1));
        List<CompletableFuture<String>> answers = submit(batcher, "a1", "b1", "b2");
        Thread thread = new Thread(tasks.get(0));
        thread.setDaemon(true);
        thread.start();

        answers.get(2).get(60, TimeUnit.SECONDS);
        assertThat(batches).containsExactly("b[b1, b2]");

        submit(batcher, "a2").get(0).get(60, TimeUnit.SECONDS);
        assertThat(batches).containsExactly("b[b1, b2]", "a[a1, a2]");
    }

    @Test
    void aKeyWhoseBatchesAreAlwaysFullDoesNotStarveARareOne() {
        Batcher<String, String> batcher = byLetter(Duration.ZERO);

        submit(batcher, "a1", "a2", "b1", "a3", "a4", "a5", "a6");
        tasks.forEach(Runnable::run);

        assertThat(batches).containsExactly("a[a1, a2]", "b[b1]", "a[a3, a4]", "a[a5, a6]");
    }

    @Test
    void aFailedBatchFailsOnlyTheRequestsOfItsKey() {
        Batcher<String, String> batcher =
                Batcher.ofItemsByKey(replica(Duration.ZERO), text -> text.charAt(0), (letter, items) -> {
                    if (letter == 'a') {
                        throw new IOException("no such model");
                    }
                    items.forEach(item -> item.answer("done"));
                });

        List<CompletableFuture<String>> answers = submit(batcher, "a1", "b1");
        tasks.forEach(Runnable::run);

        assertThat(answers.get(0)).isCompletedExceptionally();
        assertThat(answers.get(1)).isCompletedWithValue("done");
    }

    @Test
    void aRequestWithoutAKeyIsRefused() {
        Batcher<String, String> batcher = Batcher.byKey(replica(Duration.ZERO), text -> null, (key, texts) -> texts);

        assertThatNullPointerException().isThrownBy(() -> batcher.submit("a")).withMessageContaining("key");
    }

    private Batcher<String, String> byLetter(Duration maxWait) {
        return Batcher.byKey(replica(maxWait), text -> text.substring(0, 1), (letter, texts) -> {
            batches.add(letter + texts);
            return texts.stream().map(text -> text + "!").toList();
        });
    }

    private static List<CompletableFuture<String>> submit(Batcher<String, String> batcher, String... requests) {
        return Stream.of(requests)
                .map(request -> batcher.submit(request).toCompletableFuture())
                .toList();
    }

    private ReplicaContext replica(Duration maxWait) {
        return (ReplicaContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReplicaContext.class},
                (proxy, method, arguments) -> method.getName().equals("executor")
                        ? (Executor) tasks::add
                        : new BatchConfig(Optional.of(2), maxWait));
    }
}
