package io.swell.shared.transport;

import akka.actor.typed.receptionist.ServiceKey;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HostCommand;

/** The keys under which Swell's actors find each other across JVMs. */
public final class ServiceKeys {

    /** One per JVM that may run replicas. */
    public static final ServiceKey<HostCommand> REPLICA_HOST =
            ServiceKey.create(HostCommand.class, "swell-replica-host");

    /** The controller, unless it is of a version that cannot read this question. */
    public static final ServiceKey<ControllerCommand.FindRemoved> FIND_REMOVED =
            ServiceKey.create(ControllerCommand.FindRemoved.class, "swell-find-removed");

    private ServiceKeys() {}
}
