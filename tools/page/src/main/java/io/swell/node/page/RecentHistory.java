package io.swell.node.page;

import io.swell.shared.protocol.HistoryAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The history of all deployments over a period that ends now. Answers are reused for a while: for an hour, one second
 * more makes no visible difference, and sums over thousands of deployments take the controller's node milliseconds.
 */
final class RecentHistory {

    private static final Duration LONGEST_USE = Duration.ofSeconds(10);
    /** An answer is reused for the period divided by this. */
    private static final int TIMES_AS_LONG = 60;

    private final Supplier<CompletionStage<HistoryAnswer>> question;
    private final LongSupplier nanoTime;
    private final long useNanos;
    private CompletionStage<HistoryAnswer> latest =
            CompletableFuture.failedFuture(new IllegalStateException("not asked yet"));
    private long askedNanos;

    /**
     * A history without an answer yet.
     *
     * @param length of the period
     */
    RecentHistory(Duration length, Supplier<CompletionStage<HistoryAnswer>> question, LongSupplier nanoTime) {
        this.question = question;
        this.nanoTime = nanoTime;
        this.useNanos = Math.min(LONGEST_USE.toNanos(), length.toNanos() / TIMES_AS_LONG);
    }

    /** The latest answer, or a new one; nothing if the history does not answer. */
    synchronized CompletionStage<HistoryAnswer> get() {
        long now = nanoTime.getAsLong();
        if (latest.toCompletableFuture().isCompletedExceptionally() || now - askedNanos > useNanos) {
            latest = question.get();
            askedNanos = now;
        }
        return latest.exceptionally(failure -> Overview.Past.NOTHING);
    }
}
