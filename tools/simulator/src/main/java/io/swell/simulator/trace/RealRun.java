package io.swell.simulator.trace;

import java.time.Duration;

/**
 * What a deployment really did under some load.
 *
 * @param warmReplicas at the start
 * @param replicaSeconds starting, running or draining
 * @param late share of the requests; 0 without {@code slo.wait}
 * @param uncountedStarts replicas whose cold start is not in {@code replicaSeconds}, since callers see only running ones
 */
public record RealRun(int warmReplicas, double replicaSeconds, double late, int uncountedStarts) {

    /** Replica-seconds including all starts. */
    public double cost(Duration coldStart) {
        return replicaSeconds + uncountedStarts * (coldStart.toNanos() / 1e9);
    }
}
