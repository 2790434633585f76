package io.swell.handle.directory;

import akka.actor.typed.ActorRef;
import io.swell.handle.choice.RunningReplicas;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaCommand;
import java.util.Map;
import java.util.Optional;

/**
 * The replicas of one deployment and their addresses. Immutable; all handles of the process share one object.
 *
 * @param refs of the running replicas, and of those that finish their requests
 */
public record Routes(RunningReplicas replicas, Map<ReplicaId, ActorRef<ReplicaCommand>> refs) {

    /** The table of a handle before its directory has routes. */
    public static final Routes NOT_KNOWN_YET = new Routes(RunningReplicas.NOT_KNOWN_YET, Map.of());

    public Routes {
        refs = Map.copyOf(refs);
    }

    /** The replica's ref; empty if it has ended. */
    public Optional<ActorRef<ReplicaCommand>> find(ReplicaId replica) {
        return Optional.ofNullable(refs.get(replica));
    }
}
