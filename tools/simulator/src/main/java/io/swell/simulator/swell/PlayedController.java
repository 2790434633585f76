package io.swell.simulator.swell;

import static java.util.Objects.requireNonNull;

import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.Effects;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.status.StatusBoard;
import io.swell.provider.NodeListing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.Term;
import io.swell.simulator.Agenda;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The controller of a simulation: it runs the real {@link ControlCycle} on simulated nodes, with providers that never fail. */
final class PlayedController implements Effects {

    private static final long SECOND_MICROS = 1_000_000;
    private static final long OFFER_MICROS = 5_000_000;

    /** An empty node is paid until it has left the cluster and its process has ended. */
    private static final Duration NODE_END = Duration.ofSeconds(5);

    /** What outlasts a controller. */
    static final class Platform {
        final Map<ProcessId, PlayedNode> nodes = new LinkedHashMap<>();
        final SplittableRandom random = new SplittableRandom(0);
        final Agenda agenda;

        /** How long a node takes to join, as the controller's own did; empty if its pool's {@code start-time} is right. */
        Optional<Duration> nodeStart = Optional.empty();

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
    private final Map<String, NodeListing> listings = new HashMap<>();
    private final Platform platform;
    private final boolean startsAtOnce;
    private final List<PlayedDeployment> gated;
    private final DeployedSpecs specs;
    private final ReplicaFleet fleet;
    final ControlCycle cycle;
    private final Duration maxWarmUp;
    private final int earlierNodes;

    /** Each answer causes a plan, so one without news waits for the next plan. */
    private final List<NodePoolConfig> unanswered = new ArrayList<>();

    private boolean skipsQuietPlans;
    private long offerMicros;
    private long measureMicros;
    private long now;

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
        this.gated = deployments.values().stream().filter(each -> each.hasGates).toList();
        this.platform = platform;
        this.maxWarmUp = settings.replicaHost().maxWarmUp();
        this.earlierNodes = platform.nodesOrdered;
        this.startsAtOnce = startsAtOnce;
        this.measureMicros = deployments.values().stream().anyMatch(each -> each.hasCpu) ? 0 : Long.MAX_VALUE;
        settings.nodePools().forEach(pool -> pools.put(pool.name(), pool));
        this.specs = new DeployedSpecs(
                deployments.values().stream().map(each -> each.config).toList(), List.of(), Map.of());
        this.autoscaler = new Autoscaler(settings.controller(), () -> 0);
        this.fleet = new ReplicaFleet(
                settings.controller(), Duration.ZERO, () -> "r" + ++platform.replicasNamed, platform.random, 0);
        fleet.skipFirstStarts();
        this.cycle = new ControlCycle(settings, specs, autoscaler, fleet, 0);
        this.scaler = cycle.nodes();
        platform.nodeStart.ifPresent(start -> scaler.planner().observeJvmStart(start.toNanos() / 1_000));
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

    /** Takes in what the nodes report. Like a real controller, it runs a cycle only after a report, or when one is due. */
    void tick(long nowMicros, boolean hasLoadReport) {
        now = nowMicros;
        boolean hasHostReport = takeReports();
        if (now >= measureMicros) {
            measureMicros = now + SECOND_MICROS;
            platform.nodes.values().stream()
                    .filter(node -> fleet.isHost(node.process))
                    .forEach(node -> fleet.hostUsed(node.process, node.measure()));
        }
        if (now >= offerMicros) { // the controller's node reads the backlogs, so a pool may be empty
            offerMicros = now + OFFER_MICROS;
            deployments.keySet().forEach(id -> scaler.offered(id, SimulatedPusher.PROCESS.address(), now));
        }
        if (!unanswered.isEmpty() && scaler.dueMicros() <= now) {
            unanswered.forEach(this::answer);
            unanswered.clear();
        }
        if (hasLoadReport || hasHostReport || cycle.dueMicros() <= now) {
            cycle.settle(now, this);
            fleet.takeColdStarts(); // a simulation keeps no history
            gated.forEach(each -> each.requests
                    .state()
                    .setMostBusy(autoscaler.of(each.config.id()).outlook().mostBusyActors()));
        }
    }

    /** See {@link NodeScaler#setSkipsQuietPlans}. */
    void setSkipsQuietPlans(boolean skips) {
        skipsQuietPlans = skips;
        scaler.setSkipsQuietPlans(skips);
    }

    private boolean takeReports() {
        boolean hasReport = false;
        for (Iterator<PlayedNode> nodes = platform.nodes.values().iterator(); nodes.hasNext(); ) {
            PlayedNode node = nodes.next();
            if (now >= node.endsMicros) {
                nodes.remove();
            } else if (now >= node.joinsMicros && !node.isEnding() && node.isDue(now)) {
                if (!fleet.isHost(node.process)) {
                    fleet.hostsExpected(Set.of(node.process));
                }
                Optional<HostChanges> report = node.advance(now);
                report.ifPresent(changes -> fleet.hostReported(changes, now));
                hasReport |= report.isPresent();
            }
        }
        return hasReport;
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

    /** The deployments, as an operator would see them now. */
    List<DeploymentStatus> deploymentStatuses() {
        return new StatusBoard(
                        Term.NONE,
                        autoscaler,
                        fleet,
                        scaler,
                        cycle.diagnoses(),
                        cycle.verdicts(),
                        new AppliedPools(List.copyOf(pools.values())),
                        specs,
                        0)
                .page(StatusPage.Cursor.START, 0, now, new ReportPace(Duration.ofSeconds(1), now))
                .status()
                .deployments();
    }

    /** By pool, what keeps it from its size. */
    Map<String, List<String>> troubles() {
        return scaler.planner().troubles();
    }

    private Optional<PlayedNode> host(ProcessId process) {
        return Optional.ofNullable(platform.nodes.get(process));
    }

    @Override
    public void resized(DeploymentId deployment, int slots) {
        PlayedDeployment played = requireNonNull(deployments.get(deployment));
        played.requests.setSlots(played.actor.atATime(slots));
    }

    @Override
    public void ask(Question question) {
        host(question.host()).ifPresent(PlayedNode::reportSoon);
    }

    @Override
    public void replica(ReplicaOperation order) {
        PlayedDeployment deployment =
                requireNonNull(deployments.get(order.replica().deployment()));
        Duration usualCall = Duration.ofNanos(1_000 * cycle.usualCallMicros(deployment.config.id(), now));
        host(order.host())
                .ifPresent(
                        node -> node.obey(order, deployment, after(now, deployment.conditions.coldStart()), usualCall));
        if (deployment.hasGates && order instanceof ReplicaOperation.Start) {
            setJobsPerCore(order.host(), deployment.config.id(), cycle.jobsPerCore(deployment.config.id()));
        }
    }

    @Override
    public void setJobsPerCore(ProcessId host, DeploymentId deployment, int most) {
        host(host).ifPresent(node -> node.setJobsPerCore(requireNonNull(deployments.get(deployment)), most));
    }

    @Override
    public void node(NodeCommand command) {
        if (command instanceof NodeCommand.Seal seal) {
            host(seal.host()).ifPresent(node -> node.seal(now));
        } else if (command instanceof NodeCommand.Call call) {
            NodePoolConfig pool = requireNonNull(pools.get(call.pool()));
            for (int count = ordered(pool); count < call.growTo().orElse(0); count++) {
                long joinsMicros = after(now, platform.nodeStart.orElse(pool.startTime()));
                PlayedNode node =
                        new PlayedNode(pool, ++platform.nodesOrdered, joinsMicros, maxWarmUp, platform.agenda);
                platform.nodes.put(node.process, node);
                deployments
                        .values()
                        .forEach(each -> node.install(each, after(node.joinsMicros, each.conditions.coldStart())));
            }
            for (PlayedNode node : nodesOf(pool)) {
                if (call.remove().contains(node.id) && !node.isEnding()) {
                    node.end(after(now, NODE_END));
                    cycle.nodeGone(node.process, now);
                }
            }
            NodeListing listing = listing(pool);
            boolean hasNews = !listing.equals(listings.put(pool.name(), listing));
            if (hasNews || !skipsQuietPlans || !fleet.unplaced().isEmpty()) {
                answer(pool);
            } else {
                unanswered.add(pool);
            }
        }
    }

    private void answer(NodePoolConfig pool) {
        scaler.answered(new ProviderAnswer(pool.name(), listing(pool)), now);
    }

    private NodeListing listing(NodePoolConfig pool) {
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
                .filter(node -> node.pool.equals(pool.name()))
                .toList();
    }

    private long after(long micros, Duration start) {
        return startsAtOnce ? Long.MIN_VALUE : micros + start.toNanos() / 1_000;
    }
}
