package io.swell.bench.nodes;

import io.swell.handle.DeploymentHandle;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes calls and counts how they end. */
final class CountedCalls {

    private static final Duration TIMEOUT = Duration.ofSeconds(100);
    private static final Duration LATE = Duration.ofSeconds(1);

    final AtomicInteger sent = new AtomicInteger();
    final AtomicInteger open = new AtomicInteger();
    final AtomicInteger failed = new AtomicInteger();

    /** Calls that took a second longer than their work. */
    final AtomicInteger late = new AtomicInteger();

    void call(DeploymentHandle<WorkRequest, WorkDone> handle, Duration work) {
        long began = System.nanoTime();
        sent.incrementAndGet();
        open.incrementAndGet();
        handle.call(new WorkRequest(work.toNanos() / 1_000), TIMEOUT).whenComplete((done, failure) -> {
            if (failure != null && failed.incrementAndGet() <= 10) {
                System.err.println("a call failed: " + failure);
            }
            if (System.nanoTime() - began > work.plus(LATE).toNanos()) {
                late.incrementAndGet();
            }
            open.decrementAndGet();
        });
    }
}
