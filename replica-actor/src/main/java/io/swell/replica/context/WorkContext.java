package io.swell.replica.context;

import io.swell.replica.RequestContext;
import io.swell.replica.processors.CallWaits;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.SizedPool;
import io.swell.shared.trace.ParentRequest;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RequestContext} of a running request or job. The calls that user code makes for it share its id, trace, deadline and
 * cancellation.
 */
public abstract class WorkContext extends ParentRequest implements RequestContext {

    /** Longest remaining time, so that sums do not overflow. */
    private static final Duration LONGEST = Duration.ofDays(10_000);

    private final ReplicaId replica;
    private final Tracing.Step step;
    private final LongSupplier nanoTime;
    private final long begunNanos;
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    private volatile long deadlineNanos;
    private volatile long givenUpNanos;
    private volatile boolean isMarked;
    private volatile boolean answered;
    private volatile boolean isStreaming;
    private volatile boolean isSetAside;
    private volatile boolean awaitsActor;
    private volatile long waitedInActorNanos;

    /** Cancels each call of the handler that has not ended; null until the first. */
    private @Nullable Set<Runnable> calls;

    /**
     * Begins now.
     *
     * @param arrivedNanos since when the timeout counts
     */
    protected WorkContext(
            ReplicaId replica, Tracing.Step step, LongSupplier nanoTime, long arrivedNanos, Duration timeout) {
        this.replica = replica;
        this.step = step;
        this.nanoTime = nanoTime;
        this.begunNanos = nanoTime.getAsLong();
        this.deadlineNanos = begunNanos + Math.max(0, bounded(timeout).toNanos() - (begunNanos - arrivedNanos));
        this.givenUpNanos = deadlineNanos;
    }

    private static Duration bounded(Duration remaining) {
        if (remaining.isNegative()) {
            return Duration.ZERO;
        }
        return remaining.compareTo(LONGEST) > 0 ? LONGEST : remaining;
    }

    public final long begunNanos() {
        return begunNanos;
    }

    public final long deadlineNanos() {
        return deadlineNanos;
    }

    /** When its caller gave up, or will do so. */
    public final long givenUpNanos() {
        return givenUpNanos;
    }

    /** Lets {@link #isAbandoned} say so, and runs no user code. */
    public final void markAbandoned() {
        isMarked = true;
    }

    /** Tells user code that nobody waits for the result any more. */
    public final void abandon() {
        if (!abandoned.isDone()) {
            markGivenUp();
            supersede();
        }
    }

    /** The part of {@link #abandon} that runs no user code. */
    public final void markGivenUp() {
        givenUpNanos = deadlineNanos - Math.max(0, deadlineNanos - nanoTime.getAsLong());
        isMarked = true;
    }

    /** As {@link #abandon}, but another attempt has answered. This one does not count as hung before its deadline. */
    public final void supersede() {
        isMarked = true;
        abandoned.complete(null);
    }

    /** False while it is set aside. */
    public final boolean hasSlot() {
        return !isSetAside;
    }

    public final void setHasSlot(boolean hasSlot) {
        isSetAside = !hasSlot;
    }

    /** Whether its message is in the mailbox of the handler's actor, or inside its {@code receive}. */
    public final boolean awaitsActor() {
        return awaitsActor;
    }

    public final void setAwaitsActor(boolean awaits) {
        awaitsActor = awaits;
    }

    /** It has waited so long for the handler's actor to work on it. */
    public final void waitedInActor(long nanos) {
        waitedInActorNanos = nanos;
        CallWaits waits = waits();
        if (waits != null) {
            waits.waitedForSlot(nanos);
        }
    }

    /** When user code began to work on it. */
    public final long workBegunNanos() {
        return begunNanos + waitedInActorNanos;
    }

    /** User code has ended. */
    public final void answered() {
        answered = true;
    }

    public final boolean isAnswered() {
        return answered;
    }

    /** The code of its stream goes on working for it, without a deadline. */
    public final void streamBegins() {
        deadlineNanos = nanoTime.getAsLong() + LONGEST.toNanos();
        givenUpNanos = deadlineNanos;
        isStreaming = true;
    }

    /** Calls that the stream's code makes from now on, for instance to clean up, are not cancelled with it. */
    public final void streamEnds() {
        isStreaming = false;
    }

    @Override
    public final DeploymentId caller() {
        return replica.deployment();
    }

    @Override
    public final boolean awaitsCalls() {
        return !answered || isStreaming;
    }

    @Override
    public final void callHasWaited(long beganNanos, long waitedNanos, long nowNanos) {
        CallWaits waits = waits();
        if (waits != null) {
            waits.waitedForCall(beganNanos, waitedNanos);
        }
    }

    /** For how long its nested calls have waited so far. */
    final long nestedWaitNanos() {
        CallWaits waits = waits();
        return waits == null ? 0 : waits.nestedNanos();
    }

    /** Runs user code for this request. */
    public final <T extends @Nullable Object> T run(Callable<T> work) throws Exception {
        return asOriginOf(() -> step.within(work));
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

    /** Null for a job, whose waits no caller counts. */
    public @Nullable CallWaits waits() {
        return null;
    }

    /** Its code has returned a connection after this time. */
    public void held(SizedPool pool, long nanos) {}

    /** Its part of its trace. */
    public final Tracing.Step step() {
        return step;
    }

    @Override
    public String requestId() {
        return step.context().requestId();
    }

    @Override
    public Map<String, String> baggage() {
        return step.context().baggage();
    }

    @Override
    public Optional<String> callerName() {
        return Optional.of(step.context().caller().name()).filter(name -> !name.isEmpty());
    }

    @Override
    public Map<String, String> callerHeaders() {
        return step.context().caller().headers();
    }

    @Override
    public <T extends @Nullable Object> T within(Supplier<T> work) {
        try {
            return run(inScopes(work::get));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new CompletionException(e); // of an interceptor's scope
        }
    }

    /** Adds what interceptors set up on each thread. */
    <T extends @Nullable Object> Callable<T> inScopes(Callable<T> work) {
        return work;
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadlineNanos - nanoTime.getAsLong()));
    }

    @Override
    public boolean isAbandoned() {
        return isMarked || (!answered && nanoTime.getAsLong() - deadlineNanos >= 0);
    }

    @Override
    public void onAbandoned(Runnable callback) {
        CompletionStage<Void> left = abandoned;
        left.thenRun(() -> {
            try {
                step.context().thread().run(callback);
            } catch (Throwable e) {
                new ReplicaLog(replica.toString()).abandonedCallbackFailed(requestId(), e);
            }
        });
    }
}
