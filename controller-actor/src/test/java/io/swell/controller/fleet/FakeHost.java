package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaOperation.Drain;
import io.swell.controller.fleet.deployments.ReplicaOperation.Start;
import io.swell.controller.fleet.deployments.ReplicaOperation.Stop;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.UnheardChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A replica host in memory. It tracks changes with {@link UnheardChanges}, as a real host does, and carries out orders
 * idempotently.
 */
final class FakeHost {

    final ProcessId id;
    final Map<ReplicaId, ObservedReplica> replicas = new TreeMap<>();
    ResourceAmounts resources;
    boolean leaving;
    private boolean isCold;
    /** Requests in progress by replica; null for a host that does not count them. */
    @Nullable
    Map<ReplicaId, Integer> busy;

    final UnheardChanges unheard = new UnheardChanges();

    FakeHost(String name, ResourceAmounts resources) {
        this.id = new ProcessId(name + ":2551", 1);
        this.resources = resources;
    }

    void obey(ReplicaOperation operation) {
        ReplicaId replica = operation.replica();
        ObservedReplica known = replicas.get(replica);
        if (operation instanceof Start start && known == null) {
            replicas.put(
                    replica,
                    PlainReplica.observed(
                            replica,
                            start.template().version(),
                            ReplicaPhase.STARTING,
                            "",
                            null,
                            OptionalInt.empty(),
                            0,
                            "",
                            false,
                            "",
                            false));
        } else if (operation instanceof Drain && known != null && known.phase() == ReplicaPhase.RUNNING) {
            show(replica, ReplicaPhase.DRAINING, "");
        } else if (operation instanceof Stop) {
            replicas.remove(replica);
        }
        unheard.changed(replica);
    }

    void show(ReplicaId replica, ReplicaPhase phase, String detail) {
        replicas.computeIfPresent(
                replica,
                (id, before) -> PlainReplica.observed(
                        replica, before.version(), phase, detail, null, OptionalInt.empty(), 0, "", false, "", false));
        unheard.changed(replica);
    }

    /** Its handler blocks its thread for this time per request. */
    void block(ReplicaId replica, long millis) {
        replicas.computeIfPresent(
                replica,
                (id, before) -> PlainReplica.observed(
                        replica,
                        before.version(),
                        before.phase(),
                        "",
                        null,
                        OptionalInt.empty(),
                        millis,
                        "",
                        false,
                        "",
                        false));
        unheard.changed(replica);
    }

    void answer(Question question) {
        if (question.host().equals(id)) {
            replicas.keySet().stream()
                    .filter(replica -> replica.deployment().equals(question.deployment()))
                    .forEach(unheard::changed);
        }
    }

    /** Causes no report, since hosts send these numbers only when asked. */
    void setBusy(ReplicaId replica, int requests) {
        if (busy != null) {
            busy.put(replica, requests);
        }
    }

    private ObservedReplica counted(ObservedReplica replica) {
        Map<ReplicaId, Integer> known = busy;
        return known == null && !isCold
                ? replica
                : PlainReplica.observed(
                        replica.replica(),
                        replica.version(),
                        replica.phase(),
                        replica.detail(),
                        null,
                        known == null ? OptionalInt.empty() : OptionalInt.of(known.getOrDefault(replica.replica(), 0)),
                        replica.blockedMillis(),
                        "",
                        false,
                        "",
                        isCold);
    }

    void lose(ReplicaId replica) {
        replicas.remove(replica);
        unheard.changed(replica);
    }

    /** Sets whether its replicas warm up. */
    void setCold(boolean cold) {
        isCold = cold;
        replicas.keySet().forEach(unheard::changed);
    }

    void leave() {
        leaving = true;
        unheard.changed();
    }

    void offer(ResourceAmounts amounts) {
        resources = amounts;
        unheard.changed();
    }

    HostChanges report() {
        long base = unheard.base();
        List<ReplicaId> told = base == HostChanges.EVERYTHING ? List.copyOf(replicas.keySet()) : unheard.sinceBase();
        return new HostChanges(
                id,
                base,
                unheard.send(),
                resources,
                leaving,
                told.stream()
                        .flatMap(replica -> Stream.ofNullable(replicas.get(replica)))
                        .map(this::counted)
                        .toList(),
                told.stream().filter(replica -> !replicas.containsKey(replica)).toList(),
                Optional.empty(),
                Optional.empty());
    }

    /** The sequence that the controller acknowledges. */
    static long answer(HostChanges report, Reception reception) {
        return reception == Reception.BASELESS ? HostChanges.EVERYTHING : report.sequence();
    }
}
