package io.swell.controller.fleet;

import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.routes.ReplicaPlace;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What a host reports of a replica whose handler is no actor. */
public final class PlainReplica {

    private PlainReplica() {}

    public static ObservedReplica observed(
            ReplicaId replica,
            String version,
            ReplicaPhase phase,
            String detail,
            @Nullable ReplicaPlace place,
            OptionalInt requestsAtRisk,
            long blockedMillis,
            String cycle,
            boolean isReconfigurable,
            String onlyLocal,
            boolean isWarming) {
        return new ObservedReplica(
                replica,
                version,
                phase,
                detail,
                place,
                requestsAtRisk,
                blockedMillis,
                cycle,
                isReconfigurable,
                onlyLocal,
                isWarming,
                false,
                Optional.empty(),
                MessageFindings.NONE,
                false,
                RouteeTraits.PLAIN);
    }
}
