package io.swell.node.checks;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if the cluster lacks a role that calls need, such as {@code controller} or {@code replica}. */
public final class MissingRoles {

    private static final Logger LOG = LoggerFactory.getLogger(MissingRoles.class);

    /** Nodes that start together need a while to join. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final Map<String, String> NEEDED = new TreeMap<>(
            Map.of("controller", "decides how many replicas there are", "replica", "lets a node run replicas"));

    private MissingRoles() {}

    /** Checks once, a while after this node has joined a cluster. */
    public static void warnAfterJoining(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(Adapter.toClassic(system));
        boolean hasPools =
                !system.settings().config().getObject("swell.node-pools").isEmpty();
        cluster.registerOnMemberUp(() ->
                system.scheduler().scheduleOnce(DELAY, () -> check(cluster, hasPools), system.executionContext()));
    }

    /** @param hasPools whether nodes for replicas come when they are needed */
    private static void check(Cluster cluster, boolean hasPools) {
        if (!cluster.selfMember().status().equals(MemberStatus.up())) {
            return;
        }
        Set<String> present = new TreeSet<>(cluster.state().getAllRoles());
        present.removeIf(role -> role.startsWith("dc-")); // Akka adds the data center
        String missing = NEEDED.entrySet().stream()
                .filter(role -> !present.contains(role.getKey()))
                .filter(role -> !(hasPools && role.getKey().equals("replica")))
                .map(role -> role.getKey() + " (" + role.getValue() + ")")
                .collect(Collectors.joining(" or "));
        if (!missing.isEmpty()) {
            LOG.warn(
                    "No member of this cluster has the role {}, so calls are not answered. Add it to akka.cluster.roles. rolesOfMembers={}",
                    missing,
                    present);
        }
    }
}
