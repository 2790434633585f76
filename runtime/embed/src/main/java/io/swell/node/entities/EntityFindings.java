package io.swell.node.entities;

import io.swell.controller.ControllerSingleton;
import io.swell.shared.protocol.EntityTypes;
import io.swell.shared.protocol.EntityTypes.Coordinator;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what can harm a cluster's sharded entities, for {@code swell doctor} and the log.
 *
 * @param findings mistakes, each with its fix
 * @param notes what may be intended; each begins with its subject and a colon
 */
public record EntityFindings(List<String> findings, List<String> notes) {

    static final EntityFindings NONE = new EntityFindings(List.of(), List.of());

    /** Of members or types, so that a sentence stays readable. */
    private static final int MOST_NAMED = 3;

    /** These need a coordinator too, but take no calls, and Swell may scale them itself. */
    private static final String DAEMONS = "sharded-daemon-process-";

    /** A member, and what it has started. */
    record Surveyed(String address, Set<String> roles, EntityTypes types) {

        /** Whether the regions would look for the coordinator here in vain, once this member is the oldest. */
        boolean lacks(Coordinator needed) {
            return (needed.role().isEmpty() || roles.contains(needed.role()))
                    && types.coordinators().stream()
                            .noneMatch(own ->
                                    (own.type().isEmpty() || needed.type().isEmpty())
                                            ? own.role().equals(needed.role())
                                            : own.type().equals(needed.type()));
        }
    }

    static EntityFindings of(List<Surveyed> members, List<PoolStatus> pools) {
        List<Coordinator> coordinators = members.stream()
                .flatMap(member -> member.types().coordinators().stream())
                .distinct()
                .toList();
        List<String> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        coordinators.stream()
                .collect(Collectors.groupingBy(Coordinator::role, TreeMap::new, Collectors.toList()))
                .forEach((role, ofRole) ->
                        missingCoordinators(role, ofRole, members).ifPresent(findings::add));
        for (PoolStatus pool : pools) {
            Set<String> addresses =
                    pool.nodes().stream().map(NodeStatus::address).collect(Collectors.toSet());
            List<Surveyed> nodes = members.stream()
                    .filter(member -> addresses.contains(member.address()))
                    .toList();
            List<String> atRisk = typesOn(nodes.stream().filter(node -> mayRemove(pool, node)), coordinators.stream());
            if (!atRisk.isEmpty() && pool.minNodes() == 0) {
                findings.add("the pool " + pool.name() + " does not count the sharded entities of " + inWords(atRisk)
                        + ", and may remove nodes that they need: set its min-nodes to what their peak needs");
            } else if (!atRisk.isEmpty()) {
                notes.add("the pool " + pool.name() + ": it does not count the sharded entities of " + inWords(atRisk)
                        + ", so min-nodes = " + pool.minNodes() + " must be enough for their peak");
            }
            List<String> slow = typesOn(nodes.stream(), coordinators.stream().filter(Coordinator::rebalancesSlowly));
            if (!slow.isEmpty()) {
                notes.add("the pool " + pool.name() + ": a new node gets the shards of " + inWords(slow)
                        + " slowly, by default one every 10 s; set"
                        + " akka.cluster.sharding.least-shard-allocation-strategy.rebalance-absolute-limit = 20");
            }
        }
        return new EntityFindings(List.copyOf(findings), List.copyOf(notes));
    }

    private static Optional<String> missingCoordinators(String role, List<Coordinator> ofRole, List<Surveyed> members) {
        List<Surveyed> lacking = members.stream()
                .filter(member -> ofRole.stream().anyMatch(member::lacks))
                .toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        List<String> types = ofRole.stream()
                .filter(needed -> lacking.stream().anyMatch(member -> member.lacks(needed)))
                .map(Coordinator::type)
                .filter(type -> !type.isEmpty())
                .toList();
        return Optional.of("sharding" + (types.isEmpty() ? "" : " of " + inWords(types))
                + (role.isEmpty() ? " has no role" : " has the role " + role)
                + ", but is not started on "
                + inWords(lacking.stream().map(Surveyed::address).toList())
                + ". Calls to the entities fail once such a member is the oldest, which must run their coordinator:"
                + " start it there, or give it a role that only the entities' nodes have, which needs a full restart");
    }

    /** An HPA has its own measure, but an external autoscaler follows the number that Swell wants. */
    private static boolean mayRemove(PoolStatus pool, Surveyed node) {
        return (pool.managedBy().isEmpty() || pool.provider().equals("external"))
                && pool.minNodes() < pool.maxNodes()
                && !node.roles().contains(ControllerSingleton.ROLE);
    }

    /** The types of these coordinators whose shards may be on these nodes. */
    private static List<String> typesOn(Stream<Surveyed> nodes, Stream<Coordinator> coordinators) {
        Set<String> regions =
                nodes.flatMap(node -> node.types().regions().stream()).collect(Collectors.toSet());
        return coordinators
                .map(Coordinator::type)
                .filter(type -> regions.contains(type) && !type.startsWith(DAEMONS))
                .toList();
    }

    private static String inWords(List<String> names) {
        Set<String> all = new TreeSet<>(names);
        return all.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (all.size() > MOST_NAMED ? " and " + (all.size() - MOST_NAMED) + " more" : "");
    }
}
