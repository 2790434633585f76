package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;

/**
 * What the routers of a process need of a deployment's actors, beyond their number. It may get lost, so it is repeated every second while it
 * is true.
 *
 * @param hasBroadcast whether one waits
 * @param staying the state of the messages that cannot leave the process
 * @param stayingQueued how many of those wait
 */
public record RouterNeeds(DeploymentId deployment, boolean hasBroadcast, Staying staying, int stayingQueued) {

    /** From the least pressing on. */
    public enum Staying {
        NONE,

        /** There have been some since the last report. */
        SERVED,

        /** The local actors are too few for them. */
        OVERDUE,

        WITHOUT_ACTOR
    }

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public RouterNeeds {}

    /** Whether messages wait for the controller's answer. */
    public boolean awaitsAnswer() {
        return hasBroadcast || staying.compareTo(Staying.OVERDUE) >= 0;
    }

    /** Both may be of the same handle, so their numbers do not add up. */
    public RouterNeeds plus(RouterNeeds other) {
        return new RouterNeeds(
                deployment,
                hasBroadcast || other.hasBroadcast,
                staying.compareTo(other.staying) > 0 ? staying : other.staying,
                Math.max(stayingQueued, other.stayingQueued));
    }
}
