package io.swell.controller;

import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.fleet.hosts.Host;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand;
import java.util.HashSet;
import java.util.Set;

/**
 * Introduces emulated processes, which are not members of the cluster, to a controller in this JVM. It sends the same
 * messages as the controller's {@link ClusterWatch}, so the controller treats them as members.
 */
public final class EmulatedMembers {

    private EmulatedMembers() {}

    /**
     * The process joins the cluster.
     *
     * @param reports whether it has handles, so that the controller expects reports from it
     * @param hosts whether it may run replicas
     */
    public static void joined(
            ActorRef<ControllerCommand> controller, ProcessId process, boolean reports, boolean hosts) {
        Set<String> roles = new HashSet<>();
        if (reports) {
            roles.add(ClusterWatch.HANDLE_ROLE);
        }
        if (hosts) {
            roles.add(ClusterWatch.REPLICA_ROLE);
        }
        controller.tell(new ClusterWatch.ProcessJoined(process, Set.copyOf(roles), false, Host.NOT_UP));
    }

    public static void unreachable(ActorRef<ControllerCommand> controller, ProcessId process) {
        controller.tell(new ClusterWatch.ReachabilityChanged(process, false));
    }

    public static void gone(ActorRef<ControllerCommand> controller, ProcessId process) {
        controller.tell(new ClusterWatch.ProcessGone(process));
    }
}
