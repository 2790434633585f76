package io.swell.node.shutdown;

import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Waits for a condition without blocking a thread. */
final class Polling {

    private static final Duration INTERVAL = Duration.ofMillis(200);

    private Polling() {}

    /** Completes with true as soon as the condition holds, and with false after the limit. */
    static CompletionStage<Boolean> until(
            ActorSystem<?> system, Duration limit, Supplier<CompletionStage<Boolean>> condition) {
        long endNanos = System.nanoTime() + limit.toNanos();
        return condition
                .get()
                .thenCompose(holds -> holds || System.nanoTime() - endNanos >= 0
                        ? CompletableFuture.completedFuture(holds)
                        : Patterns.after(
                                INTERVAL,
                                system,
                                () -> until(system, Duration.ofNanos(endNanos - System.nanoTime()), condition)));
    }
}
