package io.swell.controller.nodes;

import io.swell.controller.fleet.PlainReplica;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand.SealHost;
import io.swell.shared.protocol.hosts.AbruptEnd;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** A replica host in virtual time. Replicas start in a second and may have a job; it notes each job that is cut off. */
final class SimulatedHost {

    static final class Hosted {
        final String version;
        final long graceMicros;
        ReplicaPhase phase = ReplicaPhase.STARTING;
        long readyMicros;
        long jobEndsMicros;
        long deadlineMicros = Long.MAX_VALUE;
        /** Why it should be replaced though it runs; empty if it need not be. */
        String flaw = "";

        Hosted(String version, long graceMicros, long readyMicros) {
            this.version = version;
            this.graceMicros = graceMicros;
            this.readyMicros = readyMicros;
        }
    }

    final ProcessId process;
    final String pool;
    final String id;
    final ResourceAmounts resources;
    final Map<ReplicaId, Hosted> replicas = new TreeMap<>();
    final List<ReplicaId> cutOff = new ArrayList<>();
    String zone = "";
    boolean mayRunController;
    boolean sealed;
    boolean staysReady;
    boolean leaving;
    boolean servesCallers;
    boolean lacksOwnWork;

    /** When the last call ends that has entered here. */
    long callEndsMicros;

    Optional<String> ownWork = Optional.empty();
    /** Whether every start fails. */
    boolean isSick;

    /** A version whose starts fail; empty for none. */
    String lacksClassOf = "";

    /** Whether its process is dead or cut off, and the cluster has not removed it yet. */
    boolean isSilent;

    long startMicros = Times.SECOND;
    long warmUpMicros;
    Optional<HostHeap> heap = Optional.empty();
    Optional<AbruptEnd> predecessor = Optional.empty();
    Optional<ProcessId> rejoinedFrom = Optional.empty();

    Optional<RegisteredHandlers> handlers = Optional.empty();

    private final Set<ReplicaId> stopped = new HashSet<>();
    private long sequence;
    private long latestMicros;
    private long leaseEndsMicros = Long.MAX_VALUE;

    SimulatedHost(String pool, String id, long incarnation, ResourceAmounts resources) {
        this.process = new ProcessId(id + ":2551", incarnation);
        this.pool = pool;
        this.id = id;
        this.resources = resources;
    }

    void obey(ReplicaOperation order, long now) {
        Hosted known = replicas.get(order.replica());
        if (order instanceof ReplicaOperation.Start start) {
            if (known == null && !sealed && !leaving && !stopped.contains(start.replica())) {
                long grace = Times.micros(start.template().gracefulShutdownTimeout());
                replicas.put(start.replica(), new Hosted(start.template().version(), grace, now + startMicros));
            }
        } else if (order instanceof ReplicaOperation.Drain drain) {
            if (known != null && known.phase == ReplicaPhase.RUNNING) {
                known.phase = ReplicaPhase.DRAINING;
                known.deadlineMicros = drain.withoutDeadline() ? Long.MAX_VALUE : now + known.graceMicros;
            }
        } else {
            stopped.add(order.replica());
            if (replicas.remove(order.replica()) != null && known != null && known.jobEndsMicros > now) {
                cutOff.add(order.replica());
            }
        }
    }

    void seal(NodeCommand.Seal seal) {
        staysReady = seal.staysReady();
        sealed = replicas.isEmpty() && !seal.reopens();
        leaseEndsMicros = latestMicros + Times.micros(SealHost.LEASE);
    }

    boolean isReady() {
        return !sealed || staysReady;
    }

    void advance(long now) {
        latestMicros = now;
        staysReady |= now >= leaseEndsMicros;
        replicas.forEach((replica, hosted) -> {
            if (hosted.phase == ReplicaPhase.STARTING && now >= hosted.readyMicros) {
                hosted.phase = isSick || hosted.version.equals(lacksClassOf)
                        ? ReplicaPhase.START_FAILED
                        : ReplicaPhase.RUNNING;
            } else if (hosted.phase == ReplicaPhase.DRAINING
                    && now >= Math.min(hosted.jobEndsMicros, hosted.deadlineMicros)) {
                if (hosted.jobEndsMicros > now) {
                    cutOff.add(replica);
                }
                hosted.jobEndsMicros = 0;
                hosted.phase = ReplicaPhase.DRAINED;
            }
        });
    }

    /** Always an inventory. */
    HostChanges report(long now) {
        List<ObservedReplica> observed = new ArrayList<>();
        replicas.forEach((replica, hosted) -> observed.add(PlainReplica.observed(
                replica,
                hosted.version,
                hosted.phase,
                hosted.phase == ReplicaPhase.START_FAILED ? "No space left on device" : hosted.flaw,
                null,
                OptionalInt.of(hosted.jobEndsMicros > now ? 1 : 0),
                0,
                "",
                false,
                "",
                warmUpMicros > 0 && now < hosted.readyMicros + warmUpMicros)));
        boolean withoutDeadline = replicas.values().stream()
                .anyMatch(hosted -> hosted.phase == ReplicaPhase.DRAINING && hosted.deadlineMicros == Long.MAX_VALUE);
        HostNode node = pool.isEmpty()
                ? new HostNode("", "", false, false, 0, "", servesCallers)
                : new HostNode(
                        pool,
                        id,
                        sealed,
                        withoutDeadline,
                        Math.max(jobs(now), callEndsMicros > now || ownWork.isPresent() ? 1 : 0),
                        zone,
                        servesCallers,
                        Optional.empty(),
                        Optional.empty(),
                        ownWork);
        return new HostChanges(
                process,
                HostChanges.EVERYTHING,
                ++sequence,
                resources,
                leaving,
                observed,
                List.of(),
                Optional.of(node.withLacksOwnWork(lacksOwnWork)
                        .with(heap, predecessor)
                        .withRejoinedFrom(rejoinedFrom)),
                handlers);
    }

    int jobs(long now) {
        return (int) replicas.values().stream()
                .filter(hosted -> hosted.jobEndsMicros > now)
                .count();
    }

    List<Hosted> running(String deployment) {
        return replicas.entrySet().stream()
                .filter(each -> each.getKey().deployment().name().equals(deployment)
                        && each.getValue().phase == ReplicaPhase.RUNNING)
                .map(Map.Entry::getValue)
                .toList();
    }
}
