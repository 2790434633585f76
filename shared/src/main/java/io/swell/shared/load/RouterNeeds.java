package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;

/**
 * What the routers of a process need of a deployment's actors, beyond their number. It may get lost, so it is repeated every second while it
 * is true.
 *
 * @param hasBroadcast whether one waits
 */
public record RouterNeeds(DeploymentId deployment, boolean hasBroadcast) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public RouterNeeds {}

    /** Whether messages wait for the controller's answer. */
    public boolean awaitsAnswer() {
        return hasBroadcast;
    }

    public RouterNeeds plus(RouterNeeds other) {
        return new RouterNeeds(deployment, hasBroadcast || other.hasBroadcast);
    }
}
