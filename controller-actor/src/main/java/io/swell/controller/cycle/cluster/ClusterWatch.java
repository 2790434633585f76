package io.swell.controller.cycle.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.GetCurrentState;
import akka.cluster.typed.Subscribe;
import io.swell.controller.fleet.hosts.Host;
import io.swell.shared.id.ProcessId;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.probes.NodeProbes;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.transport.ServiceKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts Akka's events about the members, reachability and replica hosts of this data center to messages for the controller. */
public final class ClusterWatch {

    /** A process whose handles report has this role. */
    public static final String HANDLE_ROLE = "handle";

    /** A process that may run replicas has this role. */
    public static final String REPLICA_ROLE = "replica";

    /**
     * A process is a member of the cluster.
     *
     * @param leaving whether it leaves the cluster; then no load reports are expected
     * @param upNumber see {@link Host#upNumber}
     */
    public record ProcessJoined(ProcessId process, Set<String> roles, boolean leaving, int upNumber)
            implements ControllerCommand.Local {}

    public record ProcessGone(ProcessId process) implements ControllerCommand.Local {}

    public record ReachabilityChanged(ProcessId process, boolean reachable) implements ControllerCommand.Local {}

    public record HostsFound(Set<ActorRef<HostCommand>> hosts) implements ControllerCommand.Local {}

    private enum Irrelevant implements ControllerCommand.Local {
        INSTANCE
    }

    private ClusterWatch() {}

    /** Subscribes the actor to changes, and returns the present members. */
    public static List<ProcessJoined> begin(ActorContext<ControllerCommand> context) {
        Cluster cluster = Cluster.get(context.getSystem());
        List<ProcessJoined> present = new ArrayList<>();
        DataCenter here = DataCenter.of(context.getSystem());
        for (Member member : here.members().toList()) {
            if (!member.status().equals(MemberStatus.removed())
                    && !member.status().equals(MemberStatus.down())) {
                present.add(joined(member));
            }
        }
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(
                                ClusterEvent.MemberEvent.class,
                                event -> here.has(event.member()) ? ofMember(event) : Irrelevant.INSTANCE),
                        ClusterEvent.MemberEvent.class));
        findRemoved(context, present);
        NodeProbes.get(context.getSystem())
                .subscribe(context.messageAdapter(
                        NodeProbes.Changed.class,
                        change ->
                                here.excludes(change.node().address()) ? Irrelevant.INSTANCE : ofReachability(change)));
        context.getSystem()
                .receptionist()
                .tell(Receptionist.subscribe(
                        ServiceKeys.REPLICA_HOST,
                        context.messageAdapter(
                                Receptionist.Listing.class,
                                listing -> new HostsFound(listing.getServiceInstances(ServiceKeys.REPLICA_HOST).stream()
                                        .filter(host ->
                                                !here.excludes(host.path().address()))
                                        .collect(Collectors.toSet())))));
        return present;
    }

    /**
     * Reports processes as gone that are no longer members. One that was removed just before the subscription would
     * otherwise be expected to report for ever, and no deployment would scale down.
     */
    public static void findRemoved(ActorContext<ControllerCommand> context, List<ProcessJoined> present) {
        ActorRef<ClusterEvent.CurrentClusterState> latest =
                context.messageAdapter(ClusterEvent.CurrentClusterState.class, state -> {
                    Set<ProcessId> members = new HashSet<>();
                    state.getMembers().forEach(member -> members.add(processOf(member.uniqueAddress())));
                    present.stream()
                            .map(ProcessJoined::process)
                            .filter(process -> !members.contains(process))
                            .forEach(process -> context.getSelf().tell(new ProcessGone(process)));
                    return Irrelevant.INSTANCE;
                });
        Cluster.get(context.getSystem()).subscriptions().tell(new GetCurrentState(latest));
    }

    public static ProcessId processOf(UniqueAddress address) {
        return ProcessId.of(address.address().toString(), address.longUid());
    }

    private static ControllerCommand ofMember(ClusterEvent.MemberEvent event) {
        Member member = event.member();
        if (event instanceof ClusterEvent.MemberRemoved) {
            return new ProcessGone(processOf(member.uniqueAddress()));
        }
        boolean arrives = event instanceof ClusterEvent.MemberJoined
                || event instanceof ClusterEvent.MemberWeaklyUp
                || event instanceof ClusterEvent.MemberUp;
        return arrives ? joined(member) : Irrelevant.INSTANCE;
    }

    /** A broken link between two other nodes concerns neither of them here, as long as they answer the controller's node. */
    private static ControllerCommand ofReachability(NodeProbes.Changed change) {
        return switch (change.state()) {
            case REACHABLE -> new ReachabilityChanged(processOf(change.node()), true);
            case UNREACHABLE, DEAD -> new ReachabilityChanged(processOf(change.node()), false);
            case SILENT, REMOVED -> Irrelevant.INSTANCE;
        };
    }

    private static ProcessJoined joined(Member member) {
        boolean leaving = member.status().equals(MemberStatus.leaving())
                || member.status().equals(MemberStatus.exiting());
        return new ProcessJoined(
                processOf(member.uniqueAddress()), Set.copyOf(member.getRoles()), leaving, member.upNumber());
    }
}
