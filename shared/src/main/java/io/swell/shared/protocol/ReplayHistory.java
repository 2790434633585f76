package io.swell.shared.protocol;

import io.swell.shared.id.DeploymentId;

/**
 * What a replay needs of a deployment beside its {@link DeploymentHistory}.
 *
 * @param startMillis since 1970; a multiple of {@link #SERVICE_STEP_MILLIS}
 * @param arrivals requests in each second, including refused ones
 * @param ends requests that ended at a replica, in steps of {@link #SERVICE_STEP_MILLIS}
 * @param serviceSeconds sum of their service times, in the same steps
 * @param serviceWeights histogram of service times, with the buckets of {@link io.swell.shared.load.WaitHistogram}
 * @param coldStartsMillis of the latest replicas, from the order until they ran
 */
public record ReplayHistory(
        DeploymentId deployment,
        long startMillis,
        int[] arrivals,
        float[] ends,
        float[] serviceSeconds,
        float[] serviceWeights,
        int[] coldStartsMillis) {

    public static final int SERVICE_STEP_MILLIS = 20_000;
}
