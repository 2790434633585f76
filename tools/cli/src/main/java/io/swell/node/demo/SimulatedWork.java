package io.swell.node.demo;

import io.swell.shared.timer.PreciseTimer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Simulates work without using CPU: a timer answers each request when its service time is over. */
public final class SimulatedWork implements AutoCloseable {

    private final ScheduledThreadPoolExecutor timer;

    /**
     * Work without requests.
     *
     * @param name of the thread
     */
    public SimulatedWork(String name) {
        timer = PreciseTimer.clock(name);
    }

    /** Completes when the service time is over; cancelling it ends the work at once. Fails if this is closed. */
    public CompletableFuture<WorkDone> perform(WorkRequest request) {
        CompletableFuture<WorkDone> done = new CompletableFuture<>();
        try {
            ScheduledFuture<?> end = timer.schedule(
                    () -> done.complete(new WorkDone(request.serviceMicros())),
                    request.serviceMicros(),
                    TimeUnit.MICROSECONDS);
            var _ = done.whenComplete((answer, failure) -> {
                if (done.isCancelled()) {
                    end.cancel(false);
                }
            });
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(new IllegalStateException("the replica has stopped", e));
        }
        return done;
    }

    /** Requests at work. */
    public int ongoing() {
        return timer.getQueue().size();
    }

    /** Running work is cancelled: a replica is only stopped when it has none, or no caller waits. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}
