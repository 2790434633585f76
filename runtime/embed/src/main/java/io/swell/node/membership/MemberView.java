package io.swell.node.membership;

import io.swell.node.membership.Majority.Kind;
import io.swell.shared.id.ProcessId;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster as Akka shows it to one node. Addresses are {@code host:port}. */
final class MemberView {

    enum Status {
        JOINING,
        UP,
        LEAVING,
        /** It has left, and Akka removes it even if it is unreachable. */
        EXITING,
        DOWN
    }

    /** @param upNumber lower for an older member; {@link Integer#MAX_VALUE} until all members have seen it */
    record Node(ProcessId process, Kind kind, boolean hasReplicas, Status status, int upNumber) {

        String address() {
            return process.address();
        }

        boolean isController() {
            return kind == Kind.CONTROLLER;
        }

        boolean isAdmitted() {
            return upNumber != Integer.MAX_VALUE;
        }

        boolean isDown() {
            return status == Status.DOWN;
        }

        boolean isActive() {
            return status != Status.DOWN && status != Status.EXITING;
        }
    }

    /** A member's failure detector misses another member. */
    record Report(String observer, String subject) {}

    static final MemberView OUTSIDE = new MemberView(List.of(), Set.of());

    private final Map<String, Node> members = new LinkedHashMap<>();
    private final Set<Report> reports;
    private final Set<String> unreachable;

    /** @param members in Akka's order of addresses; empty until this node has joined */
    MemberView(List<Node> members, Set<Report> reports) {
        members.forEach(member -> this.members.put(member.address(), member));
        this.reports = reports;
        this.unreachable = reports.stream().map(Report::subject).collect(Collectors.toSet());
    }

    Collection<Node> members() {
        return members.values();
    }

    Set<Report> reports() {
        return reports;
    }

    Optional<Node> at(String address) {
        return Optional.ofNullable(members.get(address));
    }

    boolean has(ProcessId process) {
        return at(process.address())
                .filter(member -> member.process().equals(process))
                .isPresent();
    }

    boolean isUnreachable(String address) {
        return unreachable.contains(address);
    }

    /** Whether an active member has that address, and all others reach it. */
    boolean reaches(String address) {
        return !isUnreachable(address) && at(address).filter(Node::isActive).isPresent();
    }

    Stream<Node> oldestFirst() {
        return members().stream().filter(Node::isActive).sorted(Comparator.comparingInt(Node::upNumber));
    }

    /** The controller's node, then those that would take over. */
    Stream<Node> controllers() {
        return oldestFirst().filter(member -> member.isController() && member.isAdmitted());
    }

    /** Whether a member waits to be admitted or removed. Akka does neither while another member is unreachable. */
    boolean hasPendingChange() {
        return members().stream().anyMatch(member -> member.status() != Status.UP);
    }

    /** An address of IPv6 is spelt as platforms list it. */
    static String hostOf(String address) {
        return Ipv6.canonical(address.substring(0, Math.max(0, address.lastIndexOf(':'))));
    }

    /** No network lies between such nodes, so a refused connection proves that no process listens. */
    static boolean shareHost(String one, String other) {
        return hostOf(one).equals(hostOf(other));
    }
}
