package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;

/**
 * What the routers of a process need of a deployment's actors, beyond their number. It may get lost, so it is repeated while it
 * is true.
 *
 * @param hasBroadcast whether one waits
 * @param staying the state of the messages that cannot leave the process
 * @param stayingQueued how many of those wait
 * @param unseen whether messages have gone to actors whose work Swell cannot see
 * @param demand what the open messages say of the demand
 */
public record RouterNeeds(
        DeploymentId deployment,
        boolean hasBroadcast,
        Staying staying,
        int stayingQueued,
        Unseen unseen,
        Demand demand) {

    /** From the least pressing on. */
    public enum Staying {
        NONE,

        /** There have been some since the last report. */
        SERVED,

        /** The local actors are too few for them. */
        OVERDUE,

        WITHOUT_ACTOR
    }

    /** From the least pressing on. */
    public enum Unseen {
        NONE,
        /** There have been some since the last report. */
        SPREAD,
        /** Their pool has not started yet. */
        WITHOUT_POOL
    }

    /** From the least pressing on. */
    public enum Demand {
        AS_COUNTED,
        /** Messages wait for their keys. So a full actor is no sign that a further one would get work. */
        BOUND_BY_KEYS,
        /** A stream would send more if the actors took more. */
        SATURATED
    }

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public RouterNeeds {}

    /** Whether messages wait for the controller's answer. */
    public boolean awaitsAnswer() {
        return hasBroadcast || staying.compareTo(Staying.OVERDUE) >= 0 || unseen == Unseen.WITHOUT_POOL;
    }

    /** Both may be of the same handle, so their numbers do not add up. */
    public RouterNeeds plus(RouterNeeds other) {
        return new RouterNeeds(
                deployment,
                hasBroadcast || other.hasBroadcast,
                staying.compareTo(other.staying) > 0 ? staying : other.staying,
                Math.max(stayingQueued, other.stayingQueued),
                unseen.compareTo(other.unseen) > 0 ? unseen : other.unseen,
                demand.compareTo(other.demand) > 0 ? demand : other.demand);
    }
}
