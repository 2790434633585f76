package io.swell.shared.id;

import io.swell.shared.annotation.InternalApi;

/**
 * One handle within its process.
 *
 * @param deployment whose replicas it calls
 * @param number counts the handles of the process from 1
 */
@InternalApi
public record HandleId(DeploymentId deployment, long number) {

    @Override
    public String toString() {
        return deployment + "@" + number;
    }
}
