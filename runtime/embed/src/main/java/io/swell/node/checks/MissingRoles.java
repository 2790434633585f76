package io.swell.node.checks;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import io.swell.node.NodeRoles;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.List;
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

    /** Checks this node at once, and the cluster a while after the node has joined it. */
    public static void warn(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(Adapter.toClassic(system));
        Config config = system.settings().config();
        if (!NodeRoles.hasOneOfSwell(config)) {
            LOG.warn(
                    "This node has no role of Swell, so it runs no replicas: {}.",
                    NodeRoles.adviceToAdd(List.of("controller", "replica", "handle"), config));
        }
        cluster.registerOnMemberUp(() ->
                system.scheduler().scheduleOnce(DELAY, () -> check(cluster, config), DefaultThreads.context(system)));
    }

    private static void check(Cluster cluster, Config config) {
        if (!cluster.selfMember().status().equals(MemberStatus.up())) {
            return;
        }
        Set<String> present = new TreeSet<>();
        DataCenter.of(cluster).members().forEach(member -> present.addAll(member.getRoles()));
        present.removeIf(role -> role.startsWith("dc-")); // Akka adds the data center
        boolean getsNodes = !config.getObject("swell.node-pools").isEmpty();
        List<String> missing = NEEDED.keySet().stream()
                .filter(role -> !present.contains(role))
                .filter(role -> !(getsNodes && role.equals("replica")))
                .toList();
        if (!missing.isEmpty()) {
            LOG.warn(
                    "No member of this {} has the role {}, so calls are not answered. For this node, {}. rolesOfMembers={}",
                    cluster.state().getAllDataCenters().size() > 1 ? "data center" : "cluster",
                    missing.stream()
                            .map(role -> role + " (" + NEEDED.get(role) + ")")
                            .collect(Collectors.joining(" or ")),
                    NodeRoles.adviceToAdd(missing, config),
                    present);
        }
    }
}
