package io.swell.simulator.swell;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.simulator.Agenda;
import io.swell.simulator.Cores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * A simulated node of a pool. Like a replica host, it obeys the fleet and reports its replicas. A server takes requests from its start
 * until the node is sealed, with or without its replica.
 */
final class PlayedNode {

    /** Keeps the numbers of running requests fresh, by which the planner chooses the node to close. */
    private static final long REPORT_MICROS = 5_000_000;

    /** A sealed node with a server stays so long, for its load balancer to notice. */
    private static final long NOTICE_MICROS = 15_000_000;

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
            return phase == ReplicaPhase.STARTING || deployment.conditions.isServer()
                    ? 0
                    : deployment.requests.busy(number);
        }
    }

    final String id;
    final ProcessId process;

    /** Empty for a node outside the pools. */
    final String pool;

    final long joinsMicros;
    long endsMicros = Long.MAX_VALUE;

    private final Map<ReplicaId, Hosted> replicas = new TreeMap<>();
    private final ResourceAmounts resources;
    private final PlayedProcessors processors;
    private final Duration maxWarmUp;
    private final Map<PlayedDeployment, PlayedCode> codes = new HashMap<>();

    /** By deployment, when its code is warm in this JVM, in seconds. */
    private final Map<PlayedDeployment, Double> warmAt = new HashMap<>();

    /** With the time at which each is ready. */
    private final Map<PlayedDeployment, Long> startingServers = new LinkedHashMap<>();

    /** With the node's number in the {@link SteeredPool} of each, until it has drained. */
    private final Map<PlayedDeployment, Integer> servers = new LinkedHashMap<>();

    private long noticedMicros;
    private boolean isSealed;
    private boolean isChanging;
    private long reportMicros = Long.MIN_VALUE;
    private long sequence;

    PlayedNode(NodePoolConfig pool, int number, long joinsMicros, Duration maxWarmUp, Agenda agenda) {
        this(
                pool.name(),
                pool.name() + "-" + number,
                new ProcessId(pool.name() + "-" + number + ":1", number),
                pool.resources(),
                joinsMicros,
                maxWarmUp,
                agenda);
    }

    /** The callers' node, which is in no pool and runs from the beginning. */
    PlayedNode(ResourceAmounts resources, Duration maxWarmUp, Agenda agenda) {
        this("", "first", SimulatedPusher.PROCESS, resources, Long.MIN_VALUE, maxWarmUp, agenda);
    }

    private PlayedNode(
            String pool,
            String id,
            ProcessId process,
            ResourceAmounts resources,
            long joinsMicros,
            Duration maxWarmUp,
            Agenda agenda) {
        this.pool = pool;
        this.id = id;
        this.process = process;
        this.resources = resources;
        this.joinsMicros = joinsMicros;
        this.maxWarmUp = maxWarmUp;
        this.processors = new PlayedProcessors(Cores.of(resources), agenda);
    }

    /** Starts the deployment's server with the node, if it has one and the node is behind its load balancer. */
    void install(PlayedDeployment deployment, long readyMicros) {
        if (deployment.conditions.isServer() && servesCallers()) {
            startingServers.put(deployment, readyMicros);
            isChanging = true;
        }
    }

    private boolean servesCallers() {
        return pool.isEmpty() || resources.amounts().containsKey(ResourceAmounts.SERVER);
    }

    /**
     * @param readyMicros when a replica that is started now will run
     * @param usualCall as in the start command
     */
    void obey(ReplicaOperation order, PlayedDeployment deployment, long readyMicros, Duration usualCall) {
        Hosted known = replicas.get(order.replica());
        if (order instanceof ReplicaOperation.Start start) {
            if (known == null && !isSealed) {
                replicas.put(
                        start.replica(), new Hosted(deployment, start.template().version(), readyMicros));
                processors.count(deployment, 1);
                codes.computeIfAbsent(deployment, first -> new PlayedCode(new WarmUp(usualCall, maxWarmUp)));
            }
        } else if (known != null) {
            if (known.phase == ReplicaPhase.RUNNING) {
                if (!deployment.reservedNodes.remove(known.number)) {
                    deployment.requests.drain(known.number);
                }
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

    void setJobsPerCore(PlayedDeployment deployment, int most) {
        processors.setJobsPerCore(deployment, most);
    }

    /** To be called once a second. */
    HostUse measure() {
        return processors.measure(servers.entrySet().stream()
                .mapToDouble(each -> each.getKey().servers.cpu(each.getValue()))
                .sum());
    }

    /** Its replicas, their requests, and the share of its processors that they used at the last measurement. */
    PoolSimulation.NodeUse use() {
        return new PoolSimulation.NodeUse(
                id,
                replicas.size(),
                replicas.values().stream().mapToInt(Hosted::busy).sum(),
                processors.latestShare());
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

    void seal(long now) {
        if (replicas.isEmpty() && !isSealed) {
            leaveBalancers();
            isSealed = true;
            noticedMicros = now + NOTICE_MICROS;
            isChanging |= !servers.isEmpty();
        }
        reportSoon();
    }

    void end(long atMicros) {
        endsMicros = atMicros;
        if (!isSealed) {
            leaveBalancers();
        }
    }

    private void leaveBalancers() {
        startingServers.clear();
        servers.forEach((deployment, number) -> deployment.requests.drain(number));
    }

    void reportSoon() {
        reportMicros = Long.MIN_VALUE;
    }

    /** Whether {@link #advance} has anything to do. */
    boolean isDue(long now) {
        return isChanging || now >= reportMicros;
    }

    /** Lets starts and drains end, and returns the inventory if one is due. */
    Optional<HostChanges> advance(long now) {
        if (isChanging) {
            isChanging = false;
            advanceServers(now);
            replicas.values().forEach(replica -> advance(replica, now));
        }
        if (now < reportMicros) {
            return Optional.empty();
        }
        reportMicros = (now / REPORT_MICROS + 1) * REPORT_MICROS; // all nodes then share one cycle
        return Optional.of(inventory());
    }

    private void advanceServers(long now) {
        startingServers.forEach((deployment, readyMicros) -> {
            if (now >= readyMicros) {
                servers.put(deployment, deployment.requests.add(processors.ofServer(), warmAt(deployment)));
            }
        });
        startingServers.keySet().removeAll(servers.keySet());
        if (isSealed
                && now >= noticedMicros
                && servers.entrySet().removeIf(each -> each.getKey().requests.busy(each.getValue()) == 0)) {
            reportSoon();
        }
        isChanging |= !startingServers.isEmpty() || awaitsServers();
    }

    private boolean awaitsServers() {
        return isSealed && !servers.isEmpty();
    }

    private void advance(Hosted replica, long now) {
        PlayedDeployment deployment = replica.deployment;
        Integer server = servers.get(deployment);
        boolean isReady = deployment.conditions.isServer() ? server != null : now >= replica.readyMicros;
        if (replica.phase == ReplicaPhase.STARTING && isReady) {
            if (server == null) {
                Cores.Tenant cores = processors.of(deployment);
                replica.number = deployment.hasGates
                        ? deployment.requests.add(cores, processors.gate(deployment), warmAt(deployment))
                        : deployment.requests.add(cores, warmAt(deployment));
            } else {
                replica.number = server;
                deployment.reservedNodes.add(server);
            }
            replica.phase = ReplicaPhase.RUNNING;
            reportSoon();
        } else if (replica.phase == ReplicaPhase.DRAINING && replica.busy() == 0) {
            replica.phase = ReplicaPhase.DRAINED;
            reportSoon();
        }
        boolean isWarming = replica.phase == ReplicaPhase.RUNNING && isWarming(replica.deployment);
        if (isWarming != replica.isWarming) {
            replica.isWarming = isWarming;
            if (isWarming) {
                deployment.warmUps.put(replica.number, code(deployment).warmUp);
            } else {
                deployment.warmUps.remove(replica.number);
            }
            reportSoon();
        }
        isChanging |= isWarming || replica.phase == ReplicaPhase.STARTING || replica.phase == ReplicaPhase.DRAINING;
    }

    private double warmAt(PlayedDeployment deployment) {
        return warmAt.computeIfAbsent(deployment, first -> first.conditions.warmAt(first.requests.now()));
    }

    private PlayedCode code(PlayedDeployment deployment) {
        return requireNonNull(codes.get(deployment));
    }

    private boolean isWarming(PlayedDeployment deployment) {
        PlayedCode code = code(deployment);
        if (!code.warmUp.isOver()) {
            code.check(deployment.requests.now(), warmAt(deployment), (int) replicas.values().stream()
                    .filter(each -> each.deployment == deployment && each.busy() > 0)
                    .count());
        }
        return !code.warmUp.isOver();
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
                replica.isWarming,
                replica.deployment.actor.hasWindow(),
                Optional.empty(),
                MessageFindings.NONE,
                replica.deployment.actor.hasWindow() && !replica.deployment.isBehindHandle,
                RouteeTraits.PLAIN)));
        HostNode node = new HostNode(
                pool,
                pool.isEmpty() ? "" : id,
                isSealed,
                replicas.values().stream()
                        .anyMatch(each -> each.phase == ReplicaPhase.DRAINING && each.drainsWithoutDeadline),
                replicas.values().stream().mapToInt(Hosted::busy).sum() + (awaitsServers() ? 1 : 0),
                "",
                servesCallers(),
                Optional.empty(),
                Optional.empty(),
                awaitsServers() ? Optional.of("its server") : Optional.empty());
        return new HostChanges(
                process,
                HostChanges.EVERYTHING,
                ++sequence,
                resources,
                false,
                observed,
                List.of(),
                Optional.of(node),
                Optional.empty());
    }
}
