package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.crashes.DeploymentVersion;
import io.swell.controller.nodes.machines.Times;
import io.swell.provider.NodeListing;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.AbruptEnd;
import io.swell.shared.protocol.hosts.AbruptEnd.CutOff;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A cluster in which version 1 of the deployment {@code bad} ends its JVM. The cluster removes a dead member after 8 s. */
final class CrashingCluster {

    static final String BAD = "bad";
    static final String POOL =
            "node-pools.general { resources.cpu = 4, max-nodes = 40, spare = 0, start-time = 10s, poll-interval = 1s }\n";

    final PooledCluster cluster;
    final Set<String> everBlamed = new TreeSet<>();
    final List<String> story = new ArrayList<>();

    /** For how long a replica of {@code bad} runs; 0 to crash in its start. */
    int lastsSeconds;

    boolean reportsExits = true;
    int crashes;

    private final Map<SimulatedHost, Long> removals = new LinkedHashMap<>();

    CrashingCluster(String hocon, long seed) {
        cluster = new PooledCluster(hocon, seed);
        cluster.beforeReport = host -> {
            if (!host.isSilent
                    && host.running(BAD).stream()
                            .anyMatch(it -> it.version.equals("1")
                                    && cluster.now >= it.readyMicros + lastsSeconds * Times.SECOND)) {
                crashes++;
                end(host, 134);
            }
        };
    }

    /** @param code 137 for a machine that is taken away, and 255 for one that is cut off */
    void end(SimulatedHost host, int code) {
        story.add("%d s: %s ends with %d and %d replicas, beside %d suspects"
                .formatted(
                        cluster.now / Times.SECOND,
                        host.id,
                        code,
                        host.replicas.size(),
                        cluster.fleet.quarantine().restraints().size()));
        host.isSilent = true;
        removals.put(host, cluster.now + 8 * Times.SECOND);
        if (host.pool.isEmpty()) {
            List<CutOff> cutOff = new ArrayList<>();
            host.replicas.forEach((id, it) -> cutOff.add(new CutOff(
                    id.deployment(),
                    it.version,
                    it.readyMicros >= cluster.now,
                    (cluster.now - it.readyMicros) / 1_000 + 9_000)));
            host.predecessor = Optional.of(new AbruptEnd(
                    host.process, code == 134 && reportsExits ? "the JVM wrote hs_err_pid1.log" : "", cutOff));
        } else if (reportsExits) {
            cluster.platform(host.pool)
                    .exits
                    .add(new NodeListing.Exit(host.id, Instant.ofEpochMilli(cluster.now / 1_000), code, false));
        }
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.run(1);
            List.copyOf(removals.keySet()).stream()
                    .filter(host -> removals.getOrDefault(host, 0L) <= cluster.now)
                    .forEach(this::remove);
            cluster.fleet.quarantine().restraints().keySet().stream()
                    .map(DeploymentVersion::deployment)
                    .filter(id -> !cluster.fleet.canStart(id))
                    .forEach(id -> everBlamed.add(id.name()));
        }
    }

    /** A supervisor restarts a node outside pools. */
    private void remove(SimulatedHost host) {
        removals.remove(host);
        if (cluster.outside.remove(host)) {
            SimulatedHost next = new SimulatedHost("", host.id, cluster.now, host.resources);
            next.predecessor = host.predecessor;
            cluster.outside.add(next);
            if (cluster.outside.size() == 1) {
                cluster.failOver();
            }
        } else if (cluster.platform(host.pool).machines.remove(host.id) != null) {
            cluster.platform(host.pool).ordered--;
        }
    }

    FleetView view(String deployment) {
        return cluster.fleet.of(new DeploymentId(deployment));
    }
}
