package io.swell.node.membership;

import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.MemberView.Node;
import io.swell.node.membership.MemberView.Report;
import io.swell.node.membership.MemberView.Status;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import scala.jdk.javaapi.CollectionConverters;

/** Translates Akka's state of the cluster for {@link NodeMembership}. */
final class AkkaMembers {

    private static final Map<MemberStatus, Status> STATUSES = Map.of(
            MemberStatus.joining(), Status.JOINING,
            MemberStatus.weaklyUp(), Status.JOINING,
            MemberStatus.leaving(), Status.LEAVING,
            MemberStatus.exiting(), Status.EXITING,
            MemberStatus.down(), Status.DOWN,
            MemberStatus.removed(), Status.DOWN);

    private AkkaMembers() {}

    /** @param isSwells whether all members answer Swell's questions, whatever their roles */
    static MemberView view(Cluster cluster, boolean isSwells) {
        if (cluster.isTerminated()) {
            return MemberView.OUTSIDE;
        }
        List<Node> members = new ArrayList<>();
        for (Member member : cluster.state().getMembers()) {
            members.add(new Node(
                    process(member),
                    kind(member, isSwells),
                    member.hasRole("replica"),
                    STATUSES.getOrDefault(member.status(), Status.UP),
                    member.upNumber()));
        }
        return new MemberView(members, reports(cluster));
    }

    static NodeMembership.Identity identity(Member self, Config config) {
        String pool = config.getString("swell.replica-host.pool");
        String machine = pool.isEmpty() || ProcessPools.includes(self)
                ? ""
                : ListedMachines.nameOf(pool, config.getString("swell.replica-host.node-id"));
        Kind kind = kind(self, true);
        return new NodeMembership.Identity(
                process(self),
                self.address().protocol() + "://" + self.address().system() + "@",
                Profile.of(kind == Kind.CONTROLLER, kind == Kind.REPLICA, machine));
    }

    /** The processes that a node has started fail together with its machine, so they vote like callers. */
    private static Kind kind(Member member, boolean isSwells) {
        if (member.hasRole(ControllerSingleton.ROLE)) {
            return Kind.CONTROLLER;
        }
        if (member.hasRole("replica")) {
            return ProcessPools.includes(member) ? Kind.CALLER : Kind.REPLICA;
        }
        return isSwells || member.hasRole("handle") ? Kind.CALLER : Kind.FOREIGN;
    }

    /** Akka's public state names the unreachable members, but not who has reported them. */
    private static Set<Report> reports(Cluster cluster) {
        return CollectionConverters.asJava(cluster.readView().reachability().records()).stream()
                .filter(record -> !record.status().equals(akka.cluster.Reachability.Reachable$.MODULE$))
                .map(record -> new Report(
                        name(record.observer().address()), name(record.subject().address())))
                .collect(Collectors.toSet());
    }

    private static ProcessId process(Member member) {
        return new ProcessId(name(member.address()), member.uniqueAddress().longUid());
    }

    private static String name(Address address) {
        return MembershipSettings.nameOf(address.toString());
    }
}
