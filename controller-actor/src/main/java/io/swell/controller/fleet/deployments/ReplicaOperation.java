package io.swell.controller.fleet.deployments;

import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;

/**
 * A command to one host, such as to start or stop a replica. Orders are idempotent: each is repeated until the host reports its
 * effect.
 */
public sealed interface ReplicaOperation {

    ReplicaId replica();

    /** The host that carries it out. */
    ProcessId host();

    record Start(ReplicaId replica, ProcessId host, ReplicaTemplate template) implements ReplicaOperation {}

    /** Finish running requests, and accept no new ones. */
    record Drain(ReplicaId replica, ProcessId host, String reason, boolean withoutDeadline)
            implements ReplicaOperation {}

    /** Take the {@code handler-config} that its deployment now has. */
    record Reconfigure(ReplicaId replica, ProcessId host) implements ReplicaOperation {}

    /** End it now, with its running requests; also removes a replica that failed or has drained. */
    record Stop(ReplicaId replica, ProcessId host, String reason) implements ReplicaOperation {}
}
