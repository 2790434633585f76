package io.swell.worker.running;

import io.swell.shared.text.Failures;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Distinguishes an operation that keeps failing from one that fails now and then. One thread writes at a time, and any may read. */
final class Outage {

    /** A reconnect or a fail-over of the server that takes less time is not reported. */
    static final Duration LASTING = Duration.ofSeconds(5);

    private record Failing(long sinceNanos, long lastNanos, String cause) {}

    private volatile @Nullable Failing failing;

    /** Returns whether this is the first failure since the last success. */
    boolean failed(Throwable failure, long nowNanos) {
        Failing before = failing;
        failing = new Failing(before == null ? nowNanos : before.sinceNanos(), nowNanos, Failures.rootCause(failure));
        return before == null;
    }

    void ended() {
        failing = null;
    }

    /** The latest cause, if all attempts have failed for {@link #LASTING}. */
    Optional<String> cause() {
        return Optional.ofNullable(failing)
                .filter(known -> known.lastNanos() - known.sinceNanos() >= LASTING.toNanos())
                .map(Failing::cause);
    }
}
