package io.swell.replica.host;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The replicas that run on a host, and the ids of stopped replicas, which a repeated command must not start again. */
final class ReplicaInventory {

    /** How many stopped replicas are remembered; far more than orders can be late. */
    static final int REMEMBERED = 10_000;

    private final Map<ReplicaId, HostedEntry> entries = new LinkedHashMap<>();
    private final Map<ActorRef<?>, HostedEntry> byRef = new HashMap<>();
    private final Map<DeploymentId, List<HostedEntry>> byDeployment = new HashMap<>();
    private final Set<ReplicaId> stopped = new LinkedHashSet<>();

    /** Each report asks for these, so they are not searched among thousands. Some may have got a deadline since. */
    private final Set<HostedEntry> withoutDeadline = new HashSet<>();

    void add(HostedEntry entry) {
        entries.put(entry.replica(), entry);
        byRef.put(entry.ref(), entry);
        byDeployment
                .computeIfAbsent(entry.replica().deployment(), first -> new ArrayList<>(1))
                .add(entry);
    }

    Optional<HostedEntry> find(ReplicaId replica) {
        return Optional.ofNullable(entries.get(replica));
    }

    Optional<HostedEntry> find(ActorRef<?> ref) {
        return Optional.ofNullable(byRef.get(ref));
    }

    List<HostedEntry> of(DeploymentId deployment) {
        return List.copyOf(byDeployment.getOrDefault(deployment, List.of()));
    }

    boolean has(DeploymentId deployment) {
        return byDeployment.containsKey(deployment);
    }

    Collection<HostedEntry> all() {
        return entries.values();
    }

    /** Whether it is here and its actor has not ended. */
    boolean isLiving(ReplicaId replica) {
        HostedEntry entry = entries.get(replica);
        return entry != null && entry.isLiving();
    }

    /** Whether it is here and takes requests. */
    boolean isRunning(ReplicaId replica) {
        HostedEntry entry = entries.get(replica);
        return entry != null && entry.isRunning();
    }

    /** How long those that live may take to drain. */
    Duration longestDrain() {
        return entries.values().stream()
                .filter(HostedEntry::isLiving)
                .map(HostedEntry::gracefulShutdownTimeout)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** As {@link HostedEntry#drainWithoutDeadline}. */
    boolean drainWithoutDeadline(HostedEntry entry) {
        withoutDeadline.add(entry);
        return entry.drainWithoutDeadline();
    }

    Stream<HostedEntry> drainingWithoutDeadline() {
        return withoutDeadline.stream().filter(HostedEntry::drainsWithoutDeadline);
    }

    boolean hasLiving() {
        return entries.values().stream().anyMatch(HostedEntry::isLiving);
    }

    int living() {
        return (int) entries.values().stream().filter(HostedEntry::isLiving).count();
    }

    /** Prevents that a replica is ever started, whether this host had it or not. */
    void rememberStopped(ReplicaId replica) {
        stopped.add(replica);
        if (stopped.size() > REMEMBERED) {
            stopped.remove(stopped.iterator().next());
        }
    }

    boolean wasStopped(ReplicaId replica) {
        return stopped.contains(replica);
    }

    void forget(HostedEntry entry) {
        entries.remove(entry.replica());
        byRef.remove(entry.ref());
        withoutDeadline.remove(entry);
        byDeployment.computeIfPresent(entry.replica().deployment(), (deployment, its) -> {
            its.remove(entry);
            return its.isEmpty() ? null : its;
        });
    }

    List<HostedReplica> toReport() {
        return entries.values().stream().map(HostedEntry::toReport).toList();
    }

    /** Those of these that it has. */
    List<HostedReplica> toReport(List<ReplicaId> replicas) {
        return replicas.stream()
                .flatMap(replica -> find(replica).stream())
                .map(HostedEntry::toReport)
                .toList();
    }

    /** Those of these that it does not have. */
    List<ReplicaId> absent(List<ReplicaId> replicas) {
        return replicas.stream()
                .filter(replica -> !entries.containsKey(replica))
                .toList();
    }

    /** Sets the slots of those of a deployment's replicas that have no fixed number. */
    void setMeasuredSlots(DeploymentId deployment, int slots) {
        of(deployment).stream()
                .map(HostedEntry::gauge)
                .filter(gauge -> gauge.measuredSlots() > 0)
                .forEach(gauge -> gauge.setMeasuredSlots(slots));
    }
}
