package io.swell.worker.running;

import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.WorkContext;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.DurationText;
import io.swell.shared.measure.SizedPool;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** A job that a replica is running. */
final class RunningJob<J> extends WorkContext {

    private final J job;
    private final Duration timeout;
    private final RequestGauge gauge;
    private volatile boolean isLost;
    private volatile boolean isReleased;

    RunningJob(J job, ReplicaId replica, Tracing.Step step, Duration timeout, RequestGauge gauge) {
        super(replica, step, System::nanoTime, System.nanoTime(), timeout);
        this.job = job;
        this.timeout = timeout;
        this.gauge = gauge;
    }

    /** Charges the job's replica with the CPU time of the calling thread. */
    void measureThisThread() {
        gauge.jobThreads().adoptThisThread();
    }

    @Override
    public void held(SizedPool pool, long nanos) {
        gauge.waits().held(pool, "a job", nanos);
    }

    J job() {
        return job;
    }

    /** It belongs to another consumer now. */
    void lose() {
        isLost = true;
        abandon();
    }

    boolean isLost() {
        return isLost;
    }

    /** It goes back to its queue, since the replica ends. */
    void release() {
        isReleased = true;
        abandon();
    }

    /** Whether it was abandoned for its timeout alone, so that this replica still holds its lease. */
    boolean hasTimedOut() {
        return isAbandoned() && !isLost && !isReleased;
    }

    TimeoutException timeoutFailure() {
        return new TimeoutException("the job did not end within " + DurationText.of(timeout));
    }

    /** No caller waits for a job, so its calls are part of no cycle and do not overtake others. */
    @Override
    public CallChain chainTo(DeploymentId called) {
        return CallChain.NONE;
    }
}
