package io.swell.replica.running;

import io.swell.replica.RequestContext;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.ParentRequest;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request that user code has not answered yet, or whose response still streams. */
final class ActiveRequest extends ParentRequest implements RequestContext {

    /** Longest remaining time, so that sums do not overflow. */
    private static final Duration LONGEST = Duration.ofDays(10_000);

    private static final Tracing TRACING = Tracing.ofProcess();

    private final Execute execute;
    private final ReplicaId replica;
    private final Tracing.Step step;
    private final CallGraph graph;
    private final ReplicaLog log;
    private final LongSupplier nanoTime;
    private final long begunNanos;
    private final long deadlineNanos;
    private volatile long givenUpNanos;
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    private volatile boolean answered;

    /** Cancels each call of the handler that has not ended; null until the first. */
    private @Nullable Set<Runnable> calls;

    ActiveRequest(Execute execute, ReplicaId replica, CallGraph graph, ReplicaLog log, LongSupplier nanoTime) {
        this.execute = execute;
        this.replica = replica;
        this.step = TRACING.run(replica, execute.context());
        this.graph = graph;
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

    void answered() {
        answered = true;
    }

    @Override
    protected boolean isAnswered() {
        return answered;
    }

    /** Runs user code for this request. */
    <T extends @Nullable Object> T run(Callable<T> work) throws Exception {
        return asParentOf(() -> step.within(work));
    }

    @Override
    public CallChain chainTo(DeploymentId called) {
        return graph.add(execute.chain().through(replica.deployment().name()), called.name(), nanoTime.getAsLong());
    }

    @Override
    public void adopt(CompletionStage<?> call, Runnable cancel) {
        Set<Runnable> open = calls();
        open.add(cancel);
        call.whenComplete((response, failure) -> open.remove(cancel));
        if (isAbandoned()) {
            cancel.run();
        }
    }

    private synchronized Set<Runnable> calls() {
        if (calls == null) {
            Set<Runnable> open = ConcurrentHashMap.newKeySet();
            onAbandoned(() -> open.forEach(Runnable::run));
            calls = open;
        }
        return calls;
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
            return run(work::get);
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
