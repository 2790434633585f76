package io.swell.controller.nodes;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.ReplicaNeed;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Hang;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.provider.NodeListing;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects the {@link NodePlanner} with the decisions and the fleet, for the controller and for simulations. In each cycle, {@link
 * #plan} belongs after the decisions and before {@link ReplicaFleet#plan}.
 */
public final class NodeScaler {

    private static final long INTERVAL_MICROS = Times.SECOND;

    /** A new controller waits so long for load reports and for offers to read backlogs, before it buys for their lack. */
    private static final long PATIENCE_MICROS = 5 * Times.SECOND;

    /** Offers are repeated every few seconds. */
    private static final long OFFER_MICROS = 15 * Times.SECOND;

    /** From so many deployments on, a plan takes milliseconds. */
    private static final int MANY_DEPLOYMENTS = 500;

    private static final long LONGEST_REST_MICROS = 3 * Times.SECOND;

    private final NodePlanner planner;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final CpuReservations reservations;
    private final long beganMicros;
    private final Map<DeploymentId, BacklogOutlook> outlooks = new HashMap<>();
    private final Map<ResourceAmounts, Long> startMicros = new HashMap<>();
    /** By worker and address, when a process last offered to read its backlog. */
    private final Map<DeploymentId, Map<String, Long>> offers = new HashMap<>();

    private final NodesForLoad nodesForLoad;
    private final ServingNodes servers;
    private final ServerAdvice advice;
    private final NodeLimits limits;

    /** Limits on how many of the replicas that the load needs get nodes. The fleet then applies its limits on starts. */
    private final List<ToIntFunction<DeploymentId>> limitsOnNodes =
            List.of(this::usefulBeforeBottleneck, this::usefulAfterNodeStart);

    private Map<DeploymentConfig, ConnectionBudget> budgets = Map.of();
    private long dueMicros;
    private long sampleMicros;
    private long hostNews;
    private long restsUntilMicros = Long.MIN_VALUE;
    private boolean skipsQuietPlans;
    private long quietUntilMicros = Long.MIN_VALUE;
    private long longestLookBackMicros;
    private Duration replacementTimeout = Duration.ZERO;

    /** To be created before a host reports to the fleet. */
    public NodeScaler(
            List<NodePoolConfig> pools,
            Autoscaler autoscaler,
            ReplicaFleet fleet,
            DeployedSpecs specs,
            NodeLimits limits,
            long nowMicros) {
        this.planner = new NodePlanner(pools);
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.reservations = new CpuReservations(autoscaler, fleet, specs, !pools.isEmpty(), nowMicros);
        this.beganMicros = nowMicros;
        this.dueMicros = nowMicros;
        this.sampleMicros = nowMicros;
        this.nodesForLoad = new NodesForLoad(autoscaler, specs, planner, nowMicros);
        this.servers = new ServingNodes(autoscaler, fleet, specs, planner);
        this.limits = limits;
        this.advice = new ServerAdvice(autoscaler, fleet, planner, limits);
        fleet.setReservations(reservations::forTarget);
        fleet.setCalls(id -> {
            DeploymentLoad load = autoscaler.load().find(id);
            return load == null ? Hang.Calls.NONE : new Hang.Calls(load.answers(), load.ongoing());
        });
        if (planner.hasPools()) {
            fleet.setSupply(planner);
        }
    }

    public ServerAdvice advice() {
        return advice;
    }

    /** The deployments that are servers, as of the latest plan. */
    public List<DeploymentConfig> servers() {
        return servers.all();
    }

    /** Sets the deployments whose nodes {@code max-connections} limits. */
    public void limitByConnections(Map<DeploymentConfig, ConnectionBudget> limited) {
        budgets = limited;
    }

    /** The kind of rollout of a deployment's nodes. Kubernetes rolls its pods out by itself, even while Swell sets their number. */
    public ConnectionBudget.Rollout rolloutOf(DeploymentConfig deployment) {
        return planner.poolFor(deployment.resources())
                        .filter(pool ->
                                pool.isOwn() && !pool.config().provider().equals("kubernetes"))
                        .isPresent()
                ? ConnectionBudget.Rollout.BY_SWELL
                : ConnectionBudget.Rollout.BY_PLATFORM;
    }

    public NodePlanner planner() {
        return planner;
    }

    /** How long a node that is told to end waits before its replicas drain. */
    public void setReplacementTimeout(Duration timeout) {
        replacementTimeout = timeout;
    }

    /** For long simulations, which spend half their time on plans: while all replicas have a host, plans follow only the reservations. */
    public void setSkipsQuietPlans(boolean skips) {
        skipsQuietPlans = skips;
    }

    /** A process can read the backlog of a worker or scale target. */
    public void offered(DeploymentId deployment, String address, long nowMicros) {
        Map<String, Long> readers = offers.computeIfAbsent(deployment, first -> new HashMap<>());
        // Old offers are dropped whenever the number has doubled. A search for each new reader would cost JVMs times
        // JVMs.
        if (readers.put(address, nowMicros) == null && Integer.bitCount(readers.size()) == 1) {
            readers.values().removeIf(offered -> nowMicros - offered > OFFER_MICROS);
        }
    }

    public void answered(ProviderAnswer answer, long nowMicros) {
        planner.answered(answer, nowMicros);
        for (NodeListing.Exit exit : planner.takeCrashes(answer.pool())) {
            String evidence = exit.isOutOfMemory() ? "OOMKilled" : "exit code " + exit.code();
            fleet.quarantine().crashed(answer.pool(), exit.node(), evidence, nowMicros);
        }
        dueMicros = nowMicros;
        quietUntilMicros = nowMicros;
        restsUntilMicros = nowMicros;
    }

    /** When {@link #plan} is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        return planner.hasPools() && fleet.isComplete() ? nextPlanMicros() : Long.MAX_VALUE;
    }

    private long nextPlanMicros() {
        return skipsQuietPlans && fleet.unplaced().isEmpty() ? Math.max(dueMicros, quietUntilMicros) : dueMicros;
    }

    /**
     * Plans once a second, and at once after an answer or a change of hosts. It closes and opens hosts in the fleet itself; the
     * caller carries out {@link NodeCommand.Seal} and {@link NodeCommand.Call}.
     */
    public List<NodeCommand> plan(long nowMicros) {
        List<DeploymentConfig> reconfigured = autoscaler.takeReconfigured().stream()
                .flatMap(id -> Stream.ofNullable(specs.config(id)))
                .toList();
        reservations.update(reconfigured, nowMicros);
        servers.update(reconfigured, nowMicros);
        planner.onlyRecommendFor(servers.recommending());
        planner.observeUndeclared(autoscaler.undeclaredServers().byNode(nowMicros));

        planner.limitByConnections(budgets, nowMicros);
        advice.update(servers.all(), nowMicros);
        fleet.forgoUnneeded(id -> need(id, List.of(this::usefulBeforeBottleneck)));
        if (!planner.hasPools() || (nowMicros < nextPlanMicros() && hostNews == fleet.hostNews())) {
            return List.of();
        }
        boolean rests = nowMicros < restsUntilMicros
                && hostNews == fleet.hostNews()
                && fleet.unplaced().isEmpty();
        hostNews = fleet.hostNews();
        if (nowMicros >= sampleMicros) {
            sampleMicros = nowMicros + INTERVAL_MICROS;
            sample(nowMicros);
        }
        dueMicros = sampleMicros;
        quietUntilMicros = reservations.dueMicros();
        Reporters reporters = autoscaler.load().reporters();
        boolean isNew = nowMicros - beganMicros < PATIENCE_MICROS;
        if (rests || (isNew && reporters.fresh() < reporters.known())) {
            return List.of();
        }
        FleetSnapshot snapshot = servers.snapshot(this::toBuyFor, this::hasOwnReserve);
        List<NodeCommand> commands = planner.plan(
                snapshot,
                isNew ? List.of() : unread(snapshot, planner::isPool, nowMicros),
                !isNew && nowMicros - beganMicros >= longestLookBackMicros,
                nowMicros);
        for (NodeCommand command : commands) {
            if (command instanceof NodeCommand.Close close) {
                fleet.close(close.host(), close.destinations(), close.evicts());
            } else if (command instanceof NodeCommand.Open open) {
                fleet.open(open.host());
            }
        }
        fleet.supplyChanged();
        nodesForLoad.measure(snapshot, nowMicros);
        restsUntilMicros = nowMicros + (commands.isEmpty() ? restMicros() : 0);
        return commands;
    }

    /** In a large cluster whose replicas all have hosts, a plan without commands holds until a provider is to be asked again. */
    private long restMicros() {
        return specs.ids().size() < MANY_DEPLOYMENTS
                ? 0
                : planner.configs().stream()
                        .mapToLong(pool -> Times.micros(pool.pollInterval()))
                        .reduce(LONGEST_REST_MICROS, Math::min);
    }

    private void sample(long nowMicros) {
        outlooks.keySet().retainAll(specs.ids());
        longestLookBackMicros = 0;
        startMicros.clear();
        planner.expectLeaving(specs.all().stream()
                .filter(DeploymentConfig::hosted)
                .max(Comparator.comparing(DeploymentConfig::gracefulShutdownTimeout))
                .map(longest -> new LongestDrain(longest.id(), longest.gracefulShutdownTimeout(), replacementTimeout)));
        for (DeploymentConfig config : specs.all()) {
            DeploymentId id = config.id();
            DeploymentLoad load = autoscaler.load().load(id);
            if (load.arrivals() > 0 || load.ongoing() > 0) {
                outlooks.computeIfAbsent(id, first -> new BacklogOutlook())
                        .observe(new BacklogOutlook.Sample(
                                nowMicros,
                                load.queued(),
                                load.ongoing() - load.queued(),
                                load.arrivals(),
                                load.counters().completions()));
            }
            if (!config.isServer() || !advice.advises(config)) {
                autoscaler.of(id).observeNodeStart((double) startMicros(config) / Times.SECOND, fleet.pending(id) > 0);
            }
            longestLookBackMicros = Math.max(
                    longestLookBackMicros, Times.micros(config.autoscaling().lookBackPeriod()));
        }
    }

    /** What the load needs, within these limits. None of them gives up replicas that run, or those that do not depend on load. */
    private int need(DeploymentId id, List<ToIntFunction<DeploymentId>> limits) {
        ReplicaNeed need = autoscaler.of(id).need();
        int replicas = need.replicas();
        int kept = replicas > need.least() ? Math.max(need.least(), worthKeeping(id)) : replicas;
        for (ToIntFunction<DeploymentId> limit : limits) {
            if (replicas > kept) {
                replicas = Math.max(kept, Math.min(replicas, limit.applyAsInt(id)));
            }
        }
        return replicas;
    }

    /** Replicas that piled up at a bottleneck while they reserved little get no nodes when they reserve more. */
    private int worthKeeping(DeploymentId id) {
        return runningAndNeeded(id) - (usefulBeforeBottleneck(id) == Integer.MAX_VALUE ? 0 : fleet.outgrown(id));
    }

    private int runningAndNeeded(DeploymentId id) {
        return fleet.running(id) - fleet.idle(id);
    }

    /** A bottleneck behind the handler needs no room beyond the replicas that fill it. */
    private int usefulBeforeBottleneck(DeploymentId id) {
        return limits.usefulReplicas(id).orElse(Integer.MAX_VALUE);
    }

    /** A backlog that will be gone before a node has started needs none. */
    private int usefulAfterNodeStart(DeploymentId id) {
        DeploymentConfig config = specs.config(id);
        BacklogOutlook outlook = outlooks.get(id);
        return config == null || outlook == null
                ? Integer.MAX_VALUE
                : outlook.mostReplicas(
                        config, autoscaler.of(id).slots().reach(), fleet.running(id), startMicros(config));
    }

    private boolean hasOwnReserve(DeploymentId id) {
        DeploymentConfig config = specs.config(id);
        return config != null && config.autoscaling().policy().equals(AutoscalingConfig.ADAPTIVE);
    }

    private long startMicros(DeploymentConfig config) {
        return startMicros.computeIfAbsent(config.resources(), planner::startMicros);
    }

    private int toBuyFor(DeploymentId id) {
        DeploymentConfig config = specs.config(id);
        if (config == null || !config.hosted() || fleet.needsNoNodes(id)) {
            return 0;
        }
        return Math.min(need(id, limitsOnNodes), worthNodes(id));
    }

    /** Replicas that only bridge a surge, or the growth of the slots, are gone before they could move to a new node. */
    private int worthNodes(DeploymentId id) {
        DeploymentScaler scaler = autoscaler.of(id);
        int placed = Math.max(scaler.need().least(), runningAndNeeded(id) - fleet.outgrown(id));
        return Math.max(placed, scaler.worthNodes());
    }

    private int worthOutsideNodes(DeploymentId id) {
        boolean hasActors =
                specs.config(id) != null && autoscaler.of(id).account().calls().haveWindows();
        return hasActors ? Math.min(fleet.target(id), worthNodes(id)) : fleet.target(id);
    }

    /** The number for an outside scaler of a cluster without pools. It is not 0 while load could go unseen without a node. */
    public Supplier<NodeDemand> nodeDemand(long nowMicros) {
        if (planner.hasPools()) {
            return NodeDemand.known(fleet.stayingHosts(), fleet.stayingHosts()); // each pool has a number of its own
        }
        FleetSnapshot needs = servers.snapshot(this::worthOutsideNodes, id -> true);
        Reporters reporters = autoscaler.load().reporters();
        boolean isBlind = reporters.fresh() < reporters.known()
                || !unread(needs, pool -> true, nowMicros).isEmpty();
        Supplier<NodeDemand> planned = NodeDemand.prepare(fleet, needs, isBlind ? 1 : 0, nowMicros);
        int advised = servers.all().stream().mapToInt(advice::wanted).max().orElse(0);
        // A server that is alone has one number, in its status and here.
        boolean isAlone = servers.all().size() == 1
                && specs.ids().size() == 1
                && !autoscaler.of(servers.all().getFirst().id()).isFrozen();
        int most = isAlone
                ? Math.max(1, advised)
                : budgets.values().stream()
                        .mapToInt(ConnectionBudget::mostNodes)
                        .min()
                        .orElse(Integer.MAX_VALUE);
        return () -> planned.get().within(advised, most);
    }

    /**
     * Workers and scale targets whose backlog only removable nodes read. Without such a node, a new job would go unnoticed.
     *
     * @param isScaled whether the nodes of the pool with this name may be removed
     */
    private List<DeploymentId> unread(FleetSnapshot snapshot, Predicate<String> isScaled, long nowMicros) {
        Set<String> removable = snapshot.hosts().stream()
                .filter(host -> host.kind() != HostKind.MAY_RUN_CONTROLLER
                        && isScaled.test(host.node().pool()))
                .map(host -> host.process().address())
                .collect(Collectors.toSet());
        offers.keySet().retainAll(specs.ids());
        List<DeploymentId> unread = new ArrayList<>();
        for (DeploymentConfig config : specs.all()) {
            Map<String, Long> readers = offers.get(config.id());
            if (readers != null) {
                // A removable node must not pass for another process once it has left.
                readers.entrySet()
                        .removeIf(offer ->
                                removable.contains(offer.getKey()) || nowMicros - offer.getValue() > OFFER_MICROS);
            }
            if (readers == null ? looksLikeWorker(config) : readers.isEmpty()) {
                unread.add(config.id());
            }
        }
        return unread;
    }

    /** Workers are registered in code, so until a process has offered to read, only the policy gives them away. */
    private boolean looksLikeWorker(DeploymentConfig config) {
        return config.autoscaling().policy().equals(BacklogConfig.POLICY)
                && autoscaler.load().load(config.id()).handles() == 0;
    }
}
