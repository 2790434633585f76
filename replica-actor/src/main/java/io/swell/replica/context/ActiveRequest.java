package io.swell.replica.context;

import io.swell.replica.RequestInterceptor;
import io.swell.replica.gate.GatedJob;
import io.swell.replica.processors.CallWaits;
import io.swell.replica.processors.WaitGauge;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.SizedPool;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A request that user code has not answered yet, or whose response still streams. */
public final class ActiveRequest extends WorkContext {

    private static final Tracing TRACING = Tracing.ofProcess();

    private final Execute execute;
    private final CallGraph graph;
    private final LongSupplier nanoTime;
    private final CallWaits waits;
    private final WaitGauge gauge;
    private @Nullable InterceptedRequest intercepted;
    private @Nullable Delivery delivery;
    private @Nullable GatedJob job;
    private boolean hasStreamFailed;
    private boolean isForActor;

    /** @param arrivedNanos when it reached the replica's mailbox */
    public ActiveRequest(
            Execute execute,
            ReplicaId replica,
            CallGraph graph,
            LongSupplier nanoTime,
            long arrivedNanos,
            WaitGauge gauge) {
        super(replica, TRACING.run(replica, execute.context()), nanoTime, arrivedNanos, execute.remaining());
        this.execute = execute;
        this.graph = graph;
        this.gauge = gauge;
        this.nanoTime = nanoTime;
        this.waits = gauge.begin(arrivedNanos, begunNanos());
    }

    @Override
    public CallWaits waits() {
        return waits;
    }

    @Override
    public void held(SizedPool pool, long nanos) {
        String method = execute.context().method();
        gauge.held(pool, method.isEmpty() ? "a call" : method, nanos);
    }

    public Execute execute() {
        return execute;
    }

    /** To be called before it runs. */
    public void runAs(GatedJob its) {
        job = its;
        waits.tell(its);
    }

    /** Null if its host does not measure. */
    public @Nullable GatedJob job() {
        return job;
    }

    public boolean computes() {
        return job != null && job.computes();
    }

    /** Whether the call is neither cancelled nor past its timeout. A stream has no timeout, so that of its call counts. */
    public boolean isAwaited() {
        return !isAbandoned()
                && Duration.ofNanos(nanoTime.getAsLong() - begunNanos()).compareTo(execute.remaining()) < 0;
    }

    public void deliveredAs(Delivery toActor) {
        delivery = toActor;
        setAwaitsActor(true);
    }

    /** Otherwise it has the messages of a router. */
    public boolean isCall() {
        return execute.routed().isEmpty();
    }

    /** Its handler does nothing but pass it to an actor. */
    public void goesStraightToActor() {
        isForActor = true;
    }

    /** A forced message would only come back. A call must neither pass other code twice, nor lose its spare slot. */
    boolean mayBeGivenBack() {
        return execute.routed()
                .map(routed -> !routed.forced())
                .orElseGet(() ->
                        isForActor && intercepted == null && execute.chain().spareSlots() == 0);
    }

    /** Null unless an actor has it. */
    public @Nullable Delivery delivery() {
        return delivery;
    }

    /** The interceptors for one of its messages; null if there are none, or if they have run for the whole request. */
    public @Nullable InterceptedRequest interceptMessage() {
        return intercepted == null || isCall() ? null : intercepted.another();
    }

    /** To be called before user code runs. */
    public void interceptWith(List<RequestInterceptor> interceptors) {
        intercepted = new InterceptedRequest(interceptors, this);
    }

    @Nullable
    InterceptedRequest intercepted() {
        return intercepted;
    }

    @Override
    <T extends @Nullable Object> Callable<T> inScopes(Callable<T> work) {
        InterceptedRequest scopes = intercepted;
        return scopes == null ? work : () -> scopes.inScopes(work);
    }

    /** Tells interceptors how it has ended. Only the first end counts. */
    public void ended(@Nullable Throwable failure) {
        if (intercepted != null) {
            intercepted.end(failure);
        }
    }

    public void streamFailed(Throwable failure) {
        hasStreamFailed = true;
        ended(failure);
    }

    public boolean hasStreamFailed() {
        return hasStreamFailed;
    }

    public void runWithin(Runnable code) {
        within(() -> {
            code.run();
            return this;
        });
    }

    @Override
    public CallChain chainTo(DeploymentId called) {
        return graph.add(execute.chain().through(replica().deployment().name()), called.name(), nanoTime.getAsLong());
    }
}
