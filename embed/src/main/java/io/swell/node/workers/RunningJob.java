package io.swell.node.workers;

import io.swell.replica.RequestContext;
import io.swell.shared.id.ReplicaId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A job that has a slot. */
final class RunningJob implements RequestContext {

    /** Jobs have no deadline. This is the longest time that Swell's timers accept. */
    private static final Duration UNLIMITED = Duration.ofDays(100);

    private final ReplicaId replica;
    private final long begunNanos = System.nanoTime();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    RunningJob(ReplicaId replica) {
        this.replica = replica;
    }

    long begunNanos() {
        return begunNanos;
    }

    void abandon() {
        abandoned.complete(null);
    }

    @Override
    public ReplicaId replica() {
        return replica;
    }

    @Override
    public Duration remaining() {
        return isAbandoned() ? Duration.ZERO : UNLIMITED;
    }

    @Override
    public boolean isAbandoned() {
        return abandoned.isDone();
    }

    @Override
    public void onAbandoned(Runnable callback) {
        UserCalls.logFailure(abandoned.thenRun(callback), "onAbandoned", replica);
    }
}
