package io.swell.node.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.worker.ScaleTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TargetResizerTest {

    private final List<Integer> ordered = new ArrayList<>();
    private final CompletableFuture<Void> change = new CompletableFuture<>();
    private final AtomicLong nanos = new AtomicLong();
    private final TargetResizer resizer = new TargetResizer(
            new ScaleTarget() {
                @Override
                public CompletionStage<Integer> size() {
                    return completedFuture(4);
                }

                @Override
                public CompletionStage<Void> resize(int size) {
                    ordered.add(size);
                    return change;
                }
            },
            Runnable::run,
            nanos::get);

    @Test
    void beginsNoChangeWhileOneIsUnderWay() {
        resizer.resize(8);
        nanos.set(TimeUnit.HOURS.toNanos(1));
        resizer.resize(16);
        assertThat(ordered).containsExactly(8);

        change.complete(null);
        resizer.resize(16);
        assertThat(ordered).containsExactly(8, 16);
    }

    @Test
    void reportsAChangeThatDoesNotEnd() {
        resizer.read().toCompletableFuture().join();
        resizer.resize(8);
        nanos.set(TimeUnit.MINUTES.toNanos(9));
        assertThat(resizer.read().toCompletableFuture().join().resizeFailure()).isEmpty();

        nanos.set(TimeUnit.MINUTES.toNanos(10));
        assertThat(resizer.read().toCompletableFuture().join().resizeFailure()).contains("has not ended");
    }

    @Test
    void reportsAFailedChangeAndRepeatsItLater() {
        change.completeExceptionally(new IllegalStateException("refused"));
        resizer.resize(8);
        resizer.resize(8);
        assertThat(ordered).containsExactly(8);
        assertThat(resizer.read().toCompletableFuture().join().resizeFailure()).endsWith("refused");

        nanos.set(TimeUnit.SECONDS.toNanos(10));
        resizer.resize(8);
        assertThat(ordered).containsExactly(8, 8);
    }
}
