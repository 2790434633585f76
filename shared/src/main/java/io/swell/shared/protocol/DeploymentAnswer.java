package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.util.List;
import java.util.Optional;

/**
 * The status of one deployment. No larger than a {@link StatusPage}: the oldest decisions of a long history are left
 * out.
 *
 * @param found empty if there is no deployment of that name
 */
@InternalApi
public record DeploymentAnswer(List<DeploymentStatus> found) implements WireMessage {

    public static DeploymentAnswer of(Optional<DeploymentStatus> status) {
        return new DeploymentAnswer(status.stream().toList());
    }

    public Optional<DeploymentStatus> status() {
        return found.stream().findFirst();
    }
}
