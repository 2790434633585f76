package io.swell.controller.fleet;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.hosts.Sickness;

/**
 * A replica whose actor is stuck or suspect.
 *
 * @param address of its node
 * @param seconds since it last served, as far as this controller knows
 * @param isDraining whether it only awaits its message
 */
public record SickReplica(ReplicaId id, String address, Sickness sickness, long seconds, boolean isDraining) {

    /** One slow message is no reason for an alarm. */
    private static final long LASTING_SECONDS = 10;

    public boolean hasLasted() {
        return seconds >= LASTING_SECONDS;
    }
}
