package io.swell.shared.protocol.hosts;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import java.util.List;

/**
 * What the local pools of one deployment have on one host. Pools may come and go with each request, so the controller learns only sums.
 *
 * @param pools that have an actor
 * @param largest the actors that start or run in one of them
 * @param size that the program has given that pool, or else the latest one
 * @param hold of all of them; {@link LocalPoolHold#NONE} if one may grow
 * @param startMicros that the latest actor took to start; 0 before the first
 * @param sick some of the running actors that are stuck or suspect
 */
public record LocalPoolCounts(
        DeploymentId deployment,
        int pools,
        int largest,
        int size,
        LocalPoolHold hold,
        Actors actors,
        long startMicros,
        List<Sick> sick,
        MessageFindings findings) {

    /** Of all pools together. */
    public record Actors(int starting, int running, int draining, int stuck, int suspect, boolean haveWindows) {

        public static final Actors NONE = new Actors(0, 0, 0, 0, 0, false);

        public Actors plus(Actors other) {
            return new Actors(
                    starting + other.starting,
                    running + other.running,
                    draining + other.draining,
                    stuck + other.stuck,
                    suspect + other.suspect,
                    haveWindows || other.haveWindows);
        }
    }

    public record Sick(ReplicaId replica, Sickness sickness) {}
}
