package io.swell.node.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.text.Failures;
import io.swell.worker.ScaleTarget;
import io.swell.worker.running.UserCalls;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Changes the size of a scale target, one change at a time. One thread reads, and one resizes. */
final class TargetResizer {

    /** A change stops all workers of many targets. */
    private static final Duration USUAL_PAUSE = Duration.ofMinutes(5);

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long OVERDUE_MINUTES = 10;
    private static final int MOST_SIZES = 1_024;

    /** A change that has ended; {@code failure} is empty if it succeeded. */
    private record Attempt(int size, long endedNanos, String failure) {}

    private final ScaleTarget target;
    private final List<Integer> allowedSizes;
    private final Executor blocking;
    private final LongSupplier nanoTime;
    private volatile CompletableFuture<Attempt> attempt = completedFuture(new Attempt(BacklogCommand.NO_SIZE, 0, ""));
    private volatile int size = BacklogCommand.NO_SIZE;
    private volatile long begunNanos;

    TargetResizer(ScaleTarget target, Executor blocking, LongSupplier nanoTime) {
        this.target = target;
        this.allowedSizes = List.copyOf(new TreeSet<>(target.allowedSizes()));
        this.blocking = blocking;
        this.nanoTime = nanoTime;
        if (allowedSizes.size() > MOST_SIZES || allowedSizes.stream().anyMatch(each -> each < 0)) {
            throw new IllegalArgumentException(
                    "allowedSizes must be at most " + MOST_SIZES + " numbers, none of them negative");
        }
    }

    /** Reads the size. During a change it is the size before. */
    CompletionStage<BacklogReading> read() {
        CompletableFuture<Attempt> last = attempt;
        String failure = last.isDone() ? last.join().failure() : overdue();
        CompletionStage<Integer> present = last.isDone() ? UserCalls.call(target::size) : completedFuture(size);
        return present.thenApply(read -> {
            if (read < 0) {
                throw new IllegalStateException("size must not be negative, was: " + read);
            }
            size = read;
            return new BacklogReading("", Integer.MAX_VALUE, USUAL_PAUSE.toMillis(), read, allowedSizes, failure);
        });
    }

    /** A change that hangs blocks all later ones, and the size would seem to be in order. */
    private String overdue() {
        return nanoTime.getAsLong() - begunNanos < TimeUnit.MINUTES.toNanos(OVERDUE_MINUTES)
                ? ""
                : "the last change has not ended after " + OVERDUE_MINUTES + " minutes, and the next waits for it";
    }

    /** Begins a change, unless one is under way or the same one has just ended. */
    void resize(int to) {
        if (to == size || !attempt.isDone()) {
            return;
        }
        Attempt last = attempt.join();
        if (last.size() != to || nanoTime.getAsLong() - last.endedNanos() >= REPEAT_NANOS) {
            begunNanos = nanoTime.getAsLong();
            attempt = completedFuture(to)
                    .thenComposeAsync(wanted -> UserCalls.call(() -> target.resize(wanted)), blocking)
                    .handle((done, failure) ->
                            new Attempt(to, nanoTime.getAsLong(), failure == null ? "" : Failures.rootCause(failure)));
        }
    }
}
