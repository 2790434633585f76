package io.swell.spring.boot;

import io.swell.Swell;
import io.swell.node.FirstRuns;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/**
 * Keeps an application from reporting that it is ready while its node starts, joins and has its {@link FirstRuns}.
 * That takes seconds of CPU time, for which requests would wait in a small pod.
 */
final class ReadinessDelay implements ApplicationListener<ApplicationReadyEvent> {

    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /** Joining is less work than starting. A node that needs longer for it waits for other nodes, which must not hold the application up. */
    void nodeStarted(Swell swell, long tookNanos) {
        var _ = begun.thenCompose(now -> FirstRuns.get(swell.currentSystem()).run(Duration.ofNanos(tookNanos)))
                .whenComplete((done, failure) -> end());
    }

    void end() {
        over.complete(null);
    }

    /** Spring reports liveness before this event, and readiness after it. */
    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        begun.complete(null);
        over.completeOnTimeout(null, LONGEST.toSeconds(), TimeUnit.SECONDS).join();
    }
}
