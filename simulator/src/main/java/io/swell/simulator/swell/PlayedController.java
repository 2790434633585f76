package io.swell.simulator.swell;

import static java.util.Objects.requireNonNull;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.slots.CallUse;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.NodesStatus;
import io.swell.simulator.Agenda;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The controller of a simulation: the real controller's pure parts, connected as in its control loop, with providers that never fail. */
final class PlayedController {

    private static final long SECOND_MICROS = 1_000_000;
    private static final long OFFER_MICROS = 5_000_000;

    /**
     * A controller plans its nodes once a second, which would be most of a simulation's time. While all replicas have room and no node
     * comes or goes, plans are played so many times within the start of a node, and at least every 5 s.
     */
    private static final int QUIET_PLANS_PER_START = 12;

    /** An empty node is paid until it has left the cluster and its process has ended. */
    private static final Duration NODE_END = Duration.ofSeconds(5);

    /** What outlasts a controller. */
    static final class Platform {
        final Map<ProcessId, PlayedNode> nodes = new LinkedHashMap<>();
        final SplittableRandom random = new SplittableRandom(0);
        final Agenda agenda;
        int nodesOrdered;
        int replicasNamed;

        Platform(Agenda agenda) {
            this.agenda = agenda;
        }
    }

    final Autoscaler autoscaler;
    final NodeScaler scaler;

    private final Map<DeploymentId, PlayedDeployment> deployments;
    private final Map<String, NodePoolConfig> pools = new HashMap<>();
    private final Platform platform;
    private final boolean startsAtOnce;
    private final ReplicaFleet fleet;
    private final long quietMicros;
    private final Duration maxWarmUp;
    private final int earlierNodes;
    private final Map<String, NodeListing> listings = new HashMap<>();
    private long offerMicros;
    private long measureMicros;
    private long quietPlanMicros;
    private long needsCheckedMicros;
    private boolean hasNewsForPlanner = true;
    private boolean hasTargets;

    /**
     * Begins at time 0, with the nodes and replicas of the platform.
     *
     * @param startsAtOnce whether nodes and replicas take no time to start
     */
    PlayedController(
            SwellSettings settings,
            Map<DeploymentId, PlayedDeployment> deployments,
            Platform platform,
            boolean startsAtOnce) {
        this.deployments = deployments;
        this.platform = platform;
        this.maxWarmUp = settings.replicaHost().maxWarmUp();
        this.earlierNodes = platform.nodesOrdered;
        this.startsAtOnce = startsAtOnce;
        this.measureMicros = deployments.values().stream().anyMatch(each -> each.hasCpu) ? 0 : Long.MAX_VALUE;
        settings.nodePools().forEach(pool -> pools.put(pool.name(), pool));
        long fastestStart = pools.values().stream()
                .mapToLong(pool -> pool.startTime().toSeconds())
                .min()
                .orElse(0);
        this.quietMicros = SECOND_MICROS * Math.max(1, Math.min(5, fastestStart / QUIET_PLANS_PER_START));
        DeployedSpecs specs = new DeployedSpecs(
                deployments.values().stream().map(each -> each.config).toList(), List.of(), Map.of());
        this.autoscaler = new Autoscaler(settings.controller(), () -> 0);
        this.fleet = new ReplicaFleet(
                settings.controller(), Duration.ZERO, () -> "r" + ++platform.replicasNamed, platform.random, 0);
        fleet.skipFirstStarts();
        this.scaler = new NodeScaler(settings.nodePools(), autoscaler, fleet, specs, 0);
        deployments.forEach((id, played) -> {
            PlayedDeployment.deploy(autoscaler, played.config, played.hasCpu);
            autoscaler.adopt(id, played.runningReplicas());
            autoscaler.observeRunning(id, played.runningReplicas());
            fleet.deploy(id, specs.template(played.config));
        });
        platform.nodes.values().removeIf(PlayedNode::isEnding);
        fleet.hostsExpected(Set.copyOf(platform.nodes.keySet()));
        platform.nodes.values().forEach(PlayedNode::reportSoon);
    }

    /** Takes in what the nodes report, decides, and has the orders carried out. */
    void turn(long now) {
        takeReports(now);
        if (now >= measureMicros) {
            measureMicros = now + SECOND_MICROS;
            platform.nodes.values().stream()
                    .filter(node -> fleet.isHost(node.process))
                    .forEach(node -> fleet.hostUsed(node.process, node.measure()));
            autoscaler.observeUse(CallUse.of(fleet.uses().values()));
        }
        if (now >= offerMicros) { // the controller's node reads the backlogs, so a pool may be empty
            offerMicros = now + OFFER_MICROS;
            deployments.keySet().forEach(id -> scaler.offered(id, SimulatedPusher.PROCESS.address(), now));
        }
        if (fleet.isComplete()) {
            decide(now);
            if (mustPlanNodes(now)) {
                scaler.plan(now).forEach(command -> carryOut(command, now));
            }
        }
        if (fleet.dueMicros() <= now) {
            fleet.plan(now).forEach(order -> carryOut(order, now));
            fleet.takeQuestions().forEach(question -> node(question.host()).ifPresent(PlayedNode::reportSoon));
            fleet.takeColdStarts();
        }
    }

    private void takeReports(long now) {
        long hostNews = fleet.hostNews();
        for (Iterator<PlayedNode> nodes = platform.nodes.values().iterator(); nodes.hasNext(); ) {
            PlayedNode node = nodes.next();
            if (now >= node.endsMicros) {
                nodes.remove();
            } else if (now >= node.joinsMicros && !node.isEnding() && node.isDue(now)) {
                if (!fleet.isHost(node.process)) {
                    fleet.hostsExpected(Set.of(node.process));
                }
                hasNewsForPlanner |= node.isEmpty(); // it may be sealed or removed
                node.advance(now).ifPresent(report -> fleet.hostReported(report, now));
            }
        }
        hasNewsForPlanner |= hostNews != fleet.hostNews();
        fleet.takeRoutingChanges().forEach(id -> {
            autoscaler.observeRunning(id, fleet.running(id));
            autoscaler.observeWarming(id, fleet.warming(id));
        });
    }

    private void decide(long now) {
        for (Autoscaler.Change change : autoscaler.decide(now)) {
            fleet.setTarget(change.deployment(), change.decision().target());
        }
        for (DeploymentId id : autoscaler.takeResized()) {
            requireNonNull(deployments.get(id))
                    .requests
                    .setSlots(autoscaler.of(id).slots().present());
        }
        if (!hasTargets) {
            hasTargets = true;
            deployments.keySet().forEach(id -> fleet.setTarget(id, autoscaler.target(id)));
        }
    }

    private boolean mustPlanNodes(long now) {
        if (now - needsCheckedMicros >= SECOND_MICROS) {
            needsCheckedMicros = now;
            for (DeploymentId id : deployments.keySet()) {
                hasNewsForPlanner |= autoscaler.of(id).need().replicas() > autoscaler.target(id);
            }
        }
        boolean must =
                hasNewsForPlanner || now >= quietPlanMicros || !fleet.unplaced().isEmpty();
        if (must && scaler.dueMicros() <= now) {
            hasNewsForPlanner = false;
            quietPlanMicros = (now / quietMicros + 1) * quietMicros;
        }
        return must;
    }

    /** Nodes are counted up to the latest plan, so the end of the load needs one. */
    void planSoon() {
        hasNewsForPlanner = true;
    }

    /** Including those that start or end. */
    int nodes() {
        return platform.nodes.size();
    }

    /** Without the nodes that it found. */
    int launched() {
        return platform.nodesOrdered - earlierNodes;
    }

    /** Empty before the first plan. */
    Optional<NodesStatus> status() {
        return scaler.planner().status();
    }

    /** By pool, what keeps it from its size. */
    Map<String, List<String>> troubles() {
        return scaler.planner().troubles();
    }

    private Optional<PlayedNode> node(ProcessId process) {
        return Optional.ofNullable(platform.nodes.get(process));
    }

    private void carryOut(ReplicaOperation order, long now) {
        PlayedDeployment deployment =
                requireNonNull(deployments.get(order.replica().deployment()));
        node(order.host())
                .ifPresent(node -> node.obey(order, deployment, after(now, deployment.conditions.coldStart())));
    }

    void carryOut(NodeCommand command, long now) {
        if (command instanceof NodeCommand.Seal seal) {
            node(seal.host()).ifPresent(node -> node.seal(now));
        } else if (command instanceof NodeCommand.Call call) {
            NodePoolConfig pool = requireNonNull(pools.get(call.pool()));
            for (int count = ordered(pool); count < call.growTo().orElse(0); count++) {
                PlayedNode node = new PlayedNode(
                        pool, ++platform.nodesOrdered, after(now, pool.startTime()), maxWarmUp, platform.agenda);
                platform.nodes.put(node.process, node);
                deployments
                        .values()
                        .forEach(each -> node.install(each, after(node.joinsMicros, each.conditions.coldStart())));
            }
            for (PlayedNode node : nodesOf(pool)) {
                if (call.remove().contains(node.id) && !node.isEnding()) {
                    node.end(after(now, NODE_END));
                    fleet.hostGone(node.process, now);
                }
            }
            NodeListing listing = listing(pool, now);
            hasNewsForPlanner |= !listing.equals(listings.put(pool.name(), listing));
            scaler.answered(new ProviderAnswer(pool.name(), listing), now);
        }
    }

    private NodeListing listing(NodePoolConfig pool, long now) {
        return new NodeListing(
                ordered(pool),
                nodesOf(pool).stream().map(node -> node.listed(now)).toList(),
                "",
                "");
    }

    private int ordered(NodePoolConfig pool) {
        return (int) nodesOf(pool).stream().filter(node -> !node.isEnding()).count();
    }

    private List<PlayedNode> nodesOf(NodePoolConfig pool) {
        return platform.nodes.values().stream()
                .filter(node -> node.pool.name().equals(pool.name()))
                .toList();
    }

    private long after(long now, Duration start) {
        return startsAtOnce ? Long.MIN_VALUE : now + start.toNanos() / 1_000;
    }
}
