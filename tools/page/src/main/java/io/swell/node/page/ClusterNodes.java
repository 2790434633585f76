package io.swell.node.page;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.node.page.view.NodesView.NodeView;
import io.swell.node.page.view.NodesView.Room;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Lists the members of the cluster as this process sees them, with the controller's data on each. */
final class ClusterNodes {

    /** Akka gives every member a role for its data center. */
    private static final String DATA_CENTER = "dc-";

    private ClusterNodes() {}

    /**
     * All members.
     *
     * @param status null if no controller answers
     * @param hosts replica hosts that the controller knows
     */
    static List<NodeView> of(ActorSystem<?> system, @Nullable ClusterStatus status, List<HostStatus> hosts) {
        Cluster cluster = Cluster.get(system);
        Set<Member> unreachable = cluster.state().getUnreachable();
        String controller = ControllerHosts.inOrder(system).stream()
                .findFirst()
                .map(ClusterNodes::address)
                .orElse("");
        Map<String, ProcessStatus> processes = new HashMap<>();
        Map<String, List<String>> deployments = new HashMap<>();
        if (status != null) {
            status.processes().forEach(process -> processes.put(process.address(), process));
            status.deployments()
                    .forEach(deployment -> deployment
                            .hosts()
                            .forEach(host -> deployments
                                    .computeIfAbsent(host, first -> new ArrayList<>())
                                    .add(deployment.deployment().name())));
        }
        Map<String, HostStatus> rooms =
                hosts.stream().collect(Collectors.toMap(HostStatus::address, host -> host, (older, newer) -> newer));
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .map(member -> {
                    String address = address(member);
                    @Nullable ProcessStatus process = processes.get(address);
                    @Nullable HostStatus host = rooms.get(address);
                    return new NodeView(
                            address,
                            unreachable.contains(member) ? "unreachable" : state(member, process),
                            member.getRoles().stream()
                                    .filter(role ->
                                            !role.startsWith(DATA_CENTER) && !role.startsWith(ProcessPools.ROLE_PREFIX))
                                    .sorted()
                                    .toList(),
                            address.equals(controller),
                            member.uniqueAddress().equals(cluster.selfMember().uniqueAddress()),
                            process == null || process.reportAgeMillis() < 0 ? null : process.reportAgeMillis() / 1e3,
                            host == null ? null : host.replicas(),
                            host == null ? List.of() : room(host),
                            deployments.getOrDefault(address, List.of()),
                            host == null ? null : host.use().orElse(null));
                })
                .sorted(Comparator.comparing(NodeView::address))
                .toList();
    }

    static String address(Member member) {
        return ProcessId.of(member.address().toString(), 0).address();
    }

    private static String state(Member member, @Nullable ProcessStatus process) {
        if (!member.status().equals(MemberStatus.up())) {
            return member.status().toString().toLowerCase(Locale.ROOT);
        }
        return process != null && process.state().equals("silent") ? process.state() : NodeView.UP;
    }

    private static List<Room> room(HostStatus host) {
        List<Room> room = new ArrayList<>();
        new TreeMap<>(host.resources())
                .forEach((name, all) -> room.add(new Room(
                        name, Math.round((all - host.free().getOrDefault(name, 0.0)) * 1_000) / 1_000.0, all)));
        return room;
    }
}
