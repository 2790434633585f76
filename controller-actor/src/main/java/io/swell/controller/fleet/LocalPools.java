package io.swell.controller.fleet;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.LocalPoolCounts.Actors;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.hosts.MessageFindings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the hosts report of their local pools. These start and stop their own actors, so the fleet places none, and no node is added or kept for
 * them. Their deployment still has one load and one target, from which each pool gets its limits.
 */
public final class LocalPools {

    private record Reported(LocalPoolCounts counts, Map<ReplicaId, Long> sickSinceMicros) {}

    private final Map<DeploymentId, Map<ProcessId, Reported>> byDeployment = new HashMap<>();

    LocalPools() {}

    void reported(ProcessId host, LocalPoolCounts counts, long nowMicros) {
        byDeployment.computeIfAbsent(counts.deployment(), _ -> new TreeMap<>()).compute(host, (_, before) -> {
            Map<ReplicaId, Long> earlier = before == null ? Map.of() : before.sickSinceMicros();
            Map<ReplicaId, Long> since = new HashMap<>();
            counts.sick().forEach(it -> since.put(it.replica(), earlier.getOrDefault(it.replica(), nowMicros)));
            return new Reported(counts, since);
        });
    }

    void hostGone(ProcessId host) {
        byDeployment.values().forEach(hosts -> hosts.remove(host));
        byDeployment.values().removeIf(Map::isEmpty);
    }

    /** Those that a present host has had a local pool of. */
    Set<DeploymentId> deployments() {
        return byDeployment.keySet();
    }

    boolean has(DeploymentId deployment) {
        return byDeployment.containsKey(deployment);
    }

    private Stream<LocalPoolCounts> all(DeploymentId deployment) {
        return byDeployment.getOrDefault(deployment, Map.of()).values().stream().map(Reported::counts);
    }

    /** On all hosts together. */
    public int count(DeploymentId deployment) {
        return all(deployment).mapToInt(LocalPoolCounts::pools).sum();
    }

    Actors actors(DeploymentId deployment) {
        return all(deployment).map(LocalPoolCounts::actors).reduce(Actors.NONE, Actors::plus);
    }

    /** The running actors by host, of the hosts that have a pool. */
    Map<ProcessId, Integer> hosts(DeploymentId deployment) {
        Map<ProcessId, Integer> hosts = new TreeMap<>();
        byDeployment.getOrDefault(deployment, Map.of()).forEach((host, reported) -> {
            if (reported.counts().pools() > 0) {
                hosts.put(host, reported.counts().actors().running());
            }
        });
        return hosts;
    }

    /**
     * A target is that of one pool, so the largest pool stands for all in the counts. It counts with at least its size, also after its end, or
     * the target would follow each pool that comes and goes.
     */
    ActorStates states(DeploymentId deployment) {
        Actors actors = actors(deployment);
        LocalPoolHold hold = all(deployment)
                .filter(it -> it.pools() > 0)
                .map(LocalPoolCounts::hold)
                .min(Comparator.naturalOrder())
                .orElse(LocalPoolHold.NONE);
        int size = all(deployment).mapToInt(LocalPoolCounts::size).max().orElse(0);
        int largest = Math.max(
                size, all(deployment).mapToInt(LocalPoolCounts::largest).max().orElse(0));
        boolean haveWindows = actors.haveWindows() || actors.running() == 0;
        return new ActorStates(
                haveWindows, actors.stuck(), actors.suspect(), haveWindows, new ActorCounts(largest, size, 1, 0, hold));
    }

    Optional<Duration> latestStart(DeploymentId deployment) {
        return all(deployment)
                .map(LocalPoolCounts::startMicros)
                .filter(micros -> micros > 0)
                .min(Comparator.naturalOrder())
                .map(micros -> Duration.of(micros, ChronoUnit.MICROS));
    }

    /** Those that have been sick for longest come first. */
    List<SickReplica> sick(DeploymentId deployment, long nowMicros) {
        List<SickReplica> sick = new ArrayList<>();
        byDeployment
                .getOrDefault(deployment, Map.of())
                .forEach((host, reported) -> reported.counts()
                        .sick()
                        .forEach(it -> sick.add(new SickReplica(
                                it.replica(),
                                host.address(),
                                it.sickness(),
                                Math.max(
                                                0,
                                                nowMicros
                                                        - reported.sickSinceMicros()
                                                                .getOrDefault(it.replica(), nowMicros))
                                        / 1_000_000,
                                false))));
        sick.sort(Comparator.comparingLong(SickReplica::seconds).reversed());
        return sick;
    }

    MessageFindings findings(DeploymentId deployment) {
        return all(deployment).map(LocalPoolCounts::findings).reduce(MessageFindings.NONE, MessageFindings::plus);
    }

    /** @param isCpuFull whether a host on which its actors work has no CPU left */
    FleetView view(DeploymentId deployment, boolean isCpuFull) {
        Actors actors = actors(deployment);
        int pools = count(deployment);
        String many = pools > 1 ? pools + " local pools have these actors, and the target applies to each" : "";
        return new FleetView(
                0,
                actors.starting(),
                actors.running(),
                actors.draining(),
                0,
                List.copyOf(hosts(deployment).keySet()),
                DeploymentHealth.HEALTHY,
                pools == 0 ? "Swell runs none of its pools at present" : "",
                FleetView.joined(
                        many,
                        isCpuFull
                                ? "its node's CPU is full, and a local pool gets no other node: let it spread with cluster.enabled = on, or use a router"
                                : ""),
                0);
    }
}
