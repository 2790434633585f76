package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.Optional;

/** Receives events of a process's replicas, from several threads. Must not block. */
public interface ReplicaListener {

    /**
     * The controller has ordered a replica.
     *
     * @param gracefulShutdownTimeout how long it may take to finish its requests
     */
    default void starts(ReplicaId replica, Duration gracefulShutdownTimeout) {}

    /** User code has answered a request, or failed. */
    default void served(DeploymentId deployment, long nanos) {}

    /** The present phase of a replica, perhaps unchanged; empty if it has ended. */
    default void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {}
}
