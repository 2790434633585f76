package io.swell.simulator.swell;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Agenda;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** A simulated node of a pool. Like a replica host, it obeys the fleet and reports its replicas. */
final class PlayedNode {

    /** Keeps the numbers of running requests fresh, by which the planner chooses the node to close. */
    private static final long REPORT_MICROS = 5_000_000;

    private static final class Hosted {
        final PlayedDeployment deployment;
        final String version;
        final long readyMicros;
        ReplicaPhase phase = ReplicaPhase.STARTING;
        boolean drainsWithoutDeadline;
        boolean isWarming;
        /** In the deployment's {@link SteeredPool}, once it runs. */
        int number;

        Hosted(PlayedDeployment deployment, String version, long readyMicros) {
            this.deployment = deployment;
            this.version = version;
            this.readyMicros = readyMicros;
        }

        int busy() {
            return phase == ReplicaPhase.STARTING ? 0 : deployment.requests.busy(number);
        }
    }

    final String id;
    final ProcessId process;
    final NodePoolConfig pool;
    final long joinsMicros;
    long endsMicros = Long.MAX_VALUE;

    private final Map<ReplicaId, Hosted> replicas = new TreeMap<>();
    private final PlayedProcessors processors;
    private final double maxWarmUpSeconds;

    /** By deployment, when its code is warm in this JVM, in seconds. */
    private final Map<PlayedDeployment, Double> warmAt = new HashMap<>();

    private boolean isSealed;
    private boolean isChanging;
    private long reportMicros = Long.MIN_VALUE;
    private long sequence;

    PlayedNode(NodePoolConfig pool, int number, long joinsMicros, Duration maxWarmUp, Agenda agenda) {
        this.maxWarmUpSeconds = maxWarmUp.toMillis() / 1e3;
        this.id = pool.name() + "-" + number;
        this.process = new ProcessId(id + ":1", number);
        this.pool = pool;
        this.processors = new PlayedProcessors(pool, agenda);
        this.joinsMicros = joinsMicros;
    }

    /** @param readyMicros when a replica that is started now will run */
    void obey(ReplicaOperation order, PlayedDeployment deployment, long readyMicros) {
        Hosted known = replicas.get(order.replica());
        if (order instanceof ReplicaOperation.Start start) {
            if (known == null && !isSealed) {
                replicas.put(
                        start.replica(), new Hosted(deployment, start.template().version(), readyMicros));
                processors.count(deployment, 1);
            }
        } else if (known != null) {
            if (known.phase == ReplicaPhase.RUNNING) {
                deployment.requests.drain(known.number);
                known.phase = ReplicaPhase.DRAINING;
            }
            if (order instanceof ReplicaOperation.Drain drain && known.phase != ReplicaPhase.STARTING) {
                known.drainsWithoutDeadline = drain.withoutDeadline() || deployment.config.drainAwaitsCalls();
            } else {
                replicas.remove(order.replica());
                processors.count(deployment, -1);
            }
        }
        isChanging = true;
        reportSoon();
    }

    /** To be called once a second. */
    HostUse measure() {
        return processors.measure();
    }

    boolean isEnding() {
        return endsMicros != Long.MAX_VALUE;
    }

    /** As its provider lists it. */
    NodeListing.Node listed(long now) {
        if (isEnding()) {
            return new NodeListing.Node(id, NodeListing.State.ENDING);
        }
        return new NodeListing.Node(id, now >= joinsMicros ? NodeListing.State.RUNNING : NodeListing.State.STARTING);
    }

    void seal() {
        isSealed |= replicas.isEmpty();
        reportSoon();
    }

    void reportSoon() {
        reportMicros = Long.MIN_VALUE;
    }

    boolean isEmpty() {
        return replicas.isEmpty();
    }

    /** Whether {@link #advance} has anything to do. */
    boolean isDue(long now) {
        return isChanging || now >= reportMicros;
    }

    /** Lets starts and drains end, and returns the inventory if one is due. */
    Optional<HostChanges> advance(long now) {
        if (isChanging) {
            isChanging = false;
            replicas.values().forEach(replica -> advance(replica, now));
        }
        if (now < reportMicros) {
            return Optional.empty();
        }
        reportMicros = now + REPORT_MICROS;
        return Optional.of(inventory());
    }

    private void advance(Hosted replica, long now) {
        if (replica.phase == ReplicaPhase.STARTING && now >= replica.readyMicros) {
            replica.number =
                    replica.deployment.requests.add(processors.of(replica.deployment), warmAt(replica.deployment));
            replica.phase = ReplicaPhase.RUNNING;
            reportSoon();
        } else if (replica.phase == ReplicaPhase.DRAINING && replica.busy() == 0) {
            replica.phase = ReplicaPhase.DRAINED;
            reportSoon();
        }
        boolean isWarming = replica.phase == ReplicaPhase.RUNNING && isWarming(replica.deployment);
        if (isWarming != replica.isWarming) {
            replica.isWarming = isWarming;
            reportSoon();
        }
        isChanging |= isWarming || replica.phase == ReplicaPhase.STARTING || replica.phase == ReplicaPhase.DRAINING;
    }

    private double warmAt(PlayedDeployment deployment) {
        return warmAt.computeIfAbsent(deployment, first -> first.conditions.warmAt(first.requests.now()));
    }

    private boolean isWarming(PlayedDeployment deployment) {
        double beyondLimit = Math.max(0, deployment.conditions.warmUpSeconds() - maxWarmUpSeconds);
        return deployment.requests.now() < warmAt(deployment) - beyondLimit;
    }

    private HostChanges inventory() {
        List<ObservedReplica> observed = new ArrayList<>();
        replicas.forEach((name, replica) -> observed.add(new ObservedReplica(
                name,
                replica.version,
                replica.phase,
                "",
                null,
                OptionalInt.of(replica.busy()),
                0,
                "",
                false,
                "",
                replica.isWarming)));
        HostNode node = new HostNode(
                pool.name(),
                id,
                isSealed,
                replicas.values().stream()
                        .anyMatch(each -> each.phase == ReplicaPhase.DRAINING && each.drainsWithoutDeadline),
                replicas.values().stream().mapToInt(Hosted::busy).sum());
        return new HostChanges(
                process,
                HostChanges.EVERYTHING,
                ++sequence,
                pool.resources(),
                false,
                observed,
                List.of(),
                Optional.of(node));
    }
}
