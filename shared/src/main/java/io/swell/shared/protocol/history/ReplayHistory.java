package io.swell.shared.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.List;
import java.util.Optional;

/**
 * What a replay needs of a deployment beside its {@link DeploymentHistory}.
 *
 * @param startMillis since 1970; a multiple of {@link #SERVICE_STEP_MILLIS}
 * @param arrivals requests in each second, including refused ones
 * @param ends requests that ended at a replica, in steps of {@link #SERVICE_STEP_MILLIS}
 * @param serviceSeconds sum of their service times, in the same steps
 * @param serviceWeights histogram of service times, with the buckets of {@link io.swell.shared.load.WaitHistogram}
 * @param starts of replicas, oldest first; a sample if there were many
 * @param handles of all processes when the last request arrived
 * @param actor as last measured, if the handler is one
 */
public record ReplayHistory(
        DeploymentId deployment,
        long startMillis,
        int[] arrivals,
        float[] ends,
        float[] serviceSeconds,
        float[] serviceWeights,
        List<Start> starts,
        int handles,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ActorUse> actor) {

    public static final int SERVICE_STEP_MILLIS = 20_000;

    /**
     * The start of a replica.
     *
     * @param second when it began to run, since 1970
     * @param millis from its order until then
     */
    public record Start(long second, int millis) {}
}
