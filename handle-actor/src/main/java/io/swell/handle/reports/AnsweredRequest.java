package io.swell.handle.reports;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallContext;

/**
 * A request whose caller has just been answered. A replica may still work on it if the caller gave up.
 *
 * @param context its id and trace
 * @param isDeployed whether the controller has named the deployment; otherwise its name may be any text of a caller
 * @param waitedNanos until its first replica was chosen, and there for a thread and a CPU; all of its time if it had no replica
 * @param tookNanos from its arrival to the answer; 0 if it was refused at once
 * @param isLate whether it waited longer than the deployment's {@code slo.wait}
 * @param isUnexplained whether it is not late, but would be if its time beyond the usual one were a wait
 * @param count how many requests have fared so: the messages of a run, or else 1
 */
public record AnsweredRequest(
        DeploymentId deployment,
        boolean isDeployed,
        CallContext context,
        RequestOutcome outcome,
        long waitedNanos,
        long tookNanos,
        boolean isLate,
        boolean isUnexplained,
        int count) {

    /** A single one. */
    public AnsweredRequest(
            DeploymentId deployment,
            boolean isDeployed,
            CallContext context,
            RequestOutcome outcome,
            long waitedNanos,
            long tookNanos,
            boolean isLate,
            boolean isUnexplained) {
        this(deployment, isDeployed, context, outcome, waitedNanos, tookNanos, isLate, isUnexplained, 1);
    }
}
