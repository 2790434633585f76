package io.swell.shared.load;

import io.swell.shared.id.DeploymentId;
import java.util.Arrays;

/**
 * How long the requests of a deployment that ended within some period used a replica.
 *
 * @param seconds sum over all of them
 * @param counts for the first buckets of {@link WaitHistogram}; those after them are 0
 */
public record ServiceTimes(DeploymentId deployment, double seconds, int[] counts) {

    public long requests() {
        return Arrays.stream(counts).asLongStream().sum();
    }
}
