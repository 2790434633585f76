package io.swell.replica.running;

import io.swell.replica.RequestContext;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request that user code has not answered yet. */
final class ActiveRequest implements RequestContext {

    /** Longest remaining time, so that sums do not overflow. */
    private static final Duration LONGEST = Duration.ofDays(10_000);

    private static final Tracing TRACING = Tracing.ofProcess();

    private final Execute execute;
    private final ReplicaId replica;
    private final Tracing.Step step;
    private final ReplicaLog log;
    private final LongSupplier nanoTime;
    private final long begunNanos;
    private final long deadlineNanos;
    private volatile long givenUpNanos;
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    ActiveRequest(Execute execute, ReplicaId replica, ReplicaLog log, LongSupplier nanoTime) {
        this.execute = execute;
        this.replica = replica;
        this.step = TRACING.run(replica, execute.context());
        this.log = log;
        this.nanoTime = nanoTime;
        this.begunNanos = nanoTime.getAsLong();
        this.deadlineNanos = begunNanos + bounded(execute.remaining()).toNanos();
        this.givenUpNanos = deadlineNanos;
    }

    private static Duration bounded(Duration remaining) {
        if (remaining.isNegative()) {
            return Duration.ZERO;
        }
        return remaining.compareTo(LONGEST) > 0 ? LONGEST : remaining;
    }

    Execute execute() {
        return execute;
    }

    long begunNanos() {
        return begunNanos;
    }

    /** When its caller gave up, or will do so. */
    long givenUpNanos() {
        return givenUpNanos;
    }

    void abandon() {
        if (!abandoned.isDone()) {
            givenUpNanos = deadlineNanos - Math.max(0, deadlineNanos - nanoTime.getAsLong());
            abandoned.complete(null);
        }
    }

    @Override
    public ReplicaId replica() {
        return replica;
    }

    /** The request's part of its trace. */
    Tracing.Step step() {
        return step;
    }

    @Override
    public String requestId() {
        return execute.callId();
    }

    @Override
    public <T extends @Nullable Object> T within(Supplier<T> work) {
        try {
            return step.within(work::get);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("a supplier throws no other exception", e);
        }
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadlineNanos - nanoTime.getAsLong()));
    }

    @Override
    public boolean isAbandoned() {
        return abandoned.isDone();
    }

    @Override
    public void onAbandoned(Runnable callback) {
        CompletionStage<Void> left = abandoned;
        left.thenRun(() -> {
            try {
                callback.run();
            } catch (Throwable e) {
                log.abandonedCallbackFailed(requestId(), e);
            }
        });
    }
}
