package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.NodeSupply;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.load.slots.NodeRoom;
import io.swell.controller.nodes.accounting.NodeLedger;
import io.swell.controller.nodes.accounting.PoolMemory;
import io.swell.controller.nodes.machines.MachineTracker;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.PoolOrders;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.machines.ProviderText;
import io.swell.controller.nodes.machines.RetireReason;
import io.swell.controller.nodes.machines.RollProgress;
import io.swell.controller.nodes.machines.Strangers;
import io.swell.controller.nodes.planning.Consolidation;
import io.swell.controller.nodes.planning.Layout;
import io.swell.controller.nodes.planning.NodeExchange;
import io.swell.controller.nodes.planning.Removals;
import io.swell.controller.nodes.planning.Room.Shape;
import io.swell.controller.nodes.planning.SpareRoom;
import io.swell.provider.NodeListing;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.hosts.HostNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes the pools add and remove. A plan has these steps:
 *
 * <pre>
 * which nodes exist, and which are on their way?       {@link MachineTracker}, {@link Strangers}
 * which must go, though their room is needed?          {@code Retirements}
 * where do missing replicas go?                        {@link Layout}
 * where do the replicas of those nodes go?             {@code Replacements}, {@code Relocation}
 * which room stays free?                               {@link SpareRoom}
 * which nodes can the others do without?               {@link Consolidation}
 * would other nodes be cheaper?                        {@link NodeExchange}
 * what follows for fleet, hosts and providers?         {@link Removals}, {@code ProviderLine}
 * </pre>
 *
 * The controller and the simulator use it through {@link NodeScaler}.
 */
public final class NodePlanner implements NodeSupply {

    private final Map<String, Pool> pools = new TreeMap<>();
    private final Map<Pool, NodeLedger> ledgers = new LinkedHashMap<>();
    private final Strangers strangers = new Strangers();
    private final NodeExchange exchange = new NodeExchange();

    /** Computed once for each plan, since thousands of deployments may wait for a node. */
    private final Map<Pool, OptionalLong> arrivals = new HashMap<>();

    private @Nullable Plan latest;
    private Optional<LongestDrain> longestDrain = Optional.empty();
    private boolean isEnding;

    public NodePlanner(List<NodePoolConfig> configs) {
        configs.forEach(config -> pools.put(config.name(), new Pool(config)));
        pools.values().forEach(pool -> ledgers.put(pool, new NodeLedger(pool)));
    }

    /**
     * What to do now. The commands for the fleet must be carried out before the next plan.
     *
     * @param unread workers whose backlog only a node of a pool can read
     * @param hasWatched whether the controller has seen the load for long enough to remove nodes
     */
    public List<NodeCommand> plan(FleetSnapshot fleet, Collection<DeploymentId> unread, boolean hasWatched, long now) {
        observe(fleet, now);
        Layout layout = new Layout(fleet, pools, now);
        Set<Shape> shapes = layout.shapesInUse();
        ledgers.values().forEach(ledger -> ledger.count(layout, shapes, now));
        Optional<HoldReason> hold = removalsHeld(fleet, hasWatched);
        Removals removals = new Removals(layout, hold.isEmpty(), now);
        if (!isEnding) {
            layout.placeMissing(fleet.deployments());
            removals.retire(exchange);
            SpareRoom.place(layout, fleet.deployments(), now);
            SpareRoom.keepMinimums(layout, unread, now);
        }
        if (!layout.misfits().isEmpty()) {
            pools.values().forEach(pool -> pool.doubtSize(now));
        }
        Consolidation consolidation = new Consolidation(layout);
        if (hold.isEmpty() && pools.values().stream().noneMatch(Pool::isRollingOut)) {
            exchange.search(layout, consolidation, now);
        }
        arrivals.clear();
        latest = new Plan(layout, consolidation, strangers, removals, hold, longestDrain, now);
        return removals.carryOut(consolidation, fleet.allReported());
    }

    private void observe(FleetSnapshot fleet, long now) {
        Map<String, List<HostState>> byPool = fleet.hosts().stream()
                .collect(Collectors.groupingBy(host -> host.node().pool()));
        pools.forEach((name, pool) -> pool.observe(byPool.getOrDefault(name, List.of()), now));
        strangers.observe(fleet.hosts(), pools, now);
        double largestCpu = fleet.hosts().stream()
                .mapToDouble(host -> Packing.cpu(host.resources()))
                .max()
                .orElse(0);
        for (Pool pool : pools.values()) {
            pool.judge(since -> strangers.onMachineFrom(since).count(), fleet.allReported(), fleet.deployments(), now);
            pool.nodeSize.guess(largestCpu);
            pool.retirements.observe(
                    exchange.nodes(),
                    latest == null ? Map.of() : latest.layout().useless());
        }
    }

    private Optional<HoldReason> removalsHeld(FleetSnapshot fleet, boolean hasWatched) {
        if (isEnding) {
            return Optional.of(HoldReason.CLUSTER_ENDS);
        }
        if (!fleet.allReported()) {
            return Optional.of(HoldReason.MEMBER_UNREPORTED);
        }
        if (fleet.hosts().stream()
                .anyMatch(host -> !host.reachable() && host.phase() != Phase.SEALED && host.serves())) {
            return Optional.of(HoldReason.NODE_UNREACHABLE);
        }
        if (pools.values().stream().anyMatch(pool -> pool.undeclaredServer().isPresent())) {
            return Optional.of(HoldReason.SERVER_UNDECLARED);
        }
        return hasWatched ? Optional.empty() : Optional.of(HoldReason.LOAD_UNWATCHED);
    }

    /** Takes in the nodes that serve a server which is no deployment. */
    void observeUndeclared(Map<ProcessId, DeploymentId> servers) {
        pools.values().forEach(pool -> pool.observeUndeclared(servers));
    }

    /** Leaves the pools alone whose nodes can run one of these servers. */
    void onlyRecommendFor(List<DeploymentConfig> servers) {
        pools.values()
                .forEach(
                        pool -> pool.onlyRecommend(servers.stream().anyMatch(server -> pool.fits(server.resources()))));
    }

    /** Every node that could run a deployment opens its connections. The remaining ones go to the cheapest pool that can grow. */
    void limitByConnections(Map<DeploymentConfig, ConnectionBudget> budgets, long now) {
        pools.values().forEach(pool -> pool.limitByConnections(Integer.MAX_VALUE));
        budgets.forEach((deployment, budget) -> {
            List<Pool> fitting = pools.values().stream()
                    .filter(pool -> pool.fits(deployment.resources()))
                    .sorted(Comparator.comparing((Pool pool) -> pool.hasRunOut(now))
                            .thenComparing(pool -> rollOf(pool.config().name()).isEmpty())
                            .thenComparingDouble(pool -> pool.config().pricePerHour()))
                    .toList();
            boolean rolls = fitting.stream()
                    .anyMatch(pool -> rollOf(pool.config().name()).isPresent());
            int left = (rolls ? budget.mostInRollout() : budget.mostNodes())
                    - fitting.stream().mapToInt(pool -> pool.machines.total()).sum();
            for (Pool pool : fitting) {
                pool.limitByConnections(Math.min(pool.mostByConnections(), Math.max(0, pool.machines.total() + left)));
                left -= pool.mostNodes() - pool.machines.total();
            }
        });
    }

    /** The pool that would run such a replica, preferably one that Swell sizes. A pool without nodes may yet turn out to fit. */
    Optional<Pool> poolFor(ResourceAmounts need) {
        return pools.values().stream()
                .filter(pool -> pool.fits(need) || pool.hosts().isEmpty())
                .max(Comparator.comparing((Pool pool) -> pool.fits(need)).thenComparing(Pool::isOwn));
    }

    /** @param longest empty if no deployment runs on nodes */
    void expectLeaving(Optional<LongestDrain> longest) {
        longestDrain = longest;
    }

    /** Takes in the answer to a {@link NodeCommand.Call}. A plan should follow at once. */
    public void answered(ProviderAnswer answer, long now) {
        requireNonNull(pools.get(answer.pool())).line.answered(answer, now);
    }

    /** The members that providers have proved to have ended since the last call. */
    public List<ProcessId> takeEnded() {
        return pools.values().stream()
                .flatMap(pool -> pool.machines.exits.takeEnded().stream())
                .toList();
    }

    List<NodeListing.Exit> takeCrashes(String pool) {
        return requireNonNull(pools.get(pool)).machines.exits.takeCrashes();
    }

    /**
     * Leaves all pools alone, since another cluster may be using their nodes: no provider is called, and no node is closed or given
     * up. Afterwards, each absent node has the whole {@code start-timeout} to join this cluster.
     *
     * @param why for the status; empty to go on
     * @param mayGrow whether the pools only keep the machines that are missing from this cluster, and otherwise go on
     */
    public void suspend(String why, boolean mayGrow, long now) {
        pools.values().forEach(pool -> pool.line.suspend(why, mayGrow, now));
    }

    /** Changes the settings of a pool that exists. A new version rolls it; new resources roll the nodes that offer others. */
    public void reconfigure(NodePoolConfig config) {
        requireNonNull(pools.get(config.name()), config.name()).reconfigure(config);
    }

    /** Takes in how long the controller's own JVM took to start Swell. Pools guess their start time from it, until they have timed one. */
    public void observeJvmStart(long micros) {
        pools.values().forEach(pool -> pool.observeJvmStart(micros));
    }

    /** In order of name. */
    public List<NodePoolConfig> configs() {
        return pools.values().stream().map(Pool::config).toList();
    }

    /** Has all present nodes of the pool replaced. Like the other orders, it returns why that is refused; empty if it is not. */
    public Optional<String> roll(String name) {
        return withOwnPool(name, pool -> {
            pool.retirements.roll.order();
            return Optional.empty();
        });
    }

    /** The nodes that are not sealed yet stay. */
    public Optional<String> cancelRoll(String name) {
        return withOwnPool(name, pool -> {
            if (rollOf(name).isEmpty()) {
                return Optional.of("the pool " + name + " is not being rolled");
            }
            pool.retirements.roll.cancel(pool.config());
            return Optional.empty();
        });
    }

    /** Has one node retired, by its id or its address. */
    public Optional<String> drain(String node) {
        return withNode(
                node,
                (pool, id) -> pool.retirements
                        .drain(id)
                        .map(why -> "node " + ProviderText.shortened(id) + " cannot be drained: "
                                + ReasonText.ofMachine(why)));
    }

    public Optional<String> cancelDrain(String node) {
        return withNode(node, (pool, id) -> pool.retirements.cancelDrain(id));
    }

    private Optional<String> withNode(String node, BiFunction<Pool, String, Optional<String>> order) {
        List<String> names = pools.keySet().stream()
                .filter(name -> !requireNonNull(pools.get(name)).idOf(node).isEmpty())
                .toList();
        if (names.size() > 1) {
            return Optional.of(
                    "several pools have a node " + ProviderText.shortened(node) + "; name it by its address");
        }
        return names.isEmpty()
                ? Optional.of("no pool has a node " + ProviderText.shortened(node))
                : withOwnPool(names.getFirst(), pool -> order.apply(pool, pool.idOf(node)));
    }

    private Optional<String> withOwnPool(String name, Function<Pool, Optional<String>> order) {
        Pool pool = pools.get(name);
        if (pool == null) {
            return Optional.of("there is no pool " + ProviderText.shortened(name));
        }
        return pool.isOwn()
                ? order.apply(pool)
                : Optional.of(pool.managedBy() + " sizes the pool " + name + ", so Swell removes none of its nodes");
    }

    /** Empty unless the pool has a roll that is not done. */
    public Optional<RollProgress> rollOf(String name) {
        return Optional.ofNullable(pools.get(name))
                .flatMap(pool -> pool.retirements.roll.progress(
                        pool.config(), pool.machines.live(), () -> ReasonText.ofRoll(pool)));
    }

    /** Empty unless the node is to be retired for such a reason, as of the latest plan. */
    public Optional<RetireReason> reasonOf(String name, String node) {
        return Optional.ofNullable(pools.get(name)).flatMap(pool -> pool.retirements.reasonOf(node));
    }

    /** The rolls and drains that the next controller must continue. */
    public List<PoolOrders> orders() {
        return pools.values().stream().map(pool -> pool.retirements.orders()).toList();
    }

    /** To be called before the first plan. Pools that are no longer configured are forgotten. */
    public void restoreOrders(List<PoolOrders> earlier) {
        for (PoolOrders orders : earlier) {
            Pool pool = pools.get(orders.pool());
            if (pool != null) {
                pool.retirements.restore(orders);
            }
        }
    }

    /** The last controller of the cluster ends: nothing is ordered any more, and no replica waits for a node. */
    public void clusterEnds() {
        isEnding = true;
    }

    /** Whether a node is expected to join in time. */
    public boolean expectsNode() {
        return pools.values().stream().anyMatch(pool -> pool.machines.coming() > 0);
    }

    public boolean hasPools() {
        return !pools.isEmpty();
    }

    @Override
    public boolean isPool(String name) {
        return pools.containsKey(name);
    }

    @Override
    public boolean isRetiring(ProcessId process, HostNode node) {
        Pool pool = pools.get(node.pool());
        return pool != null && pool.retirements.isRetiring(process, node.id());
    }

    @Override
    public boolean keepsAllOf(String name) {
        Pool pool = pools.get(name);
        return pool != null && pool.keepsAll();
    }

    @Override
    public boolean fits(ResourceAmounts need) {
        return pools.values().stream().anyMatch(pool -> pool.fits(need));
    }

    @Override
    public boolean mayGrowFor(ResourceAmounts need, Code code) {
        Plan plan = latest;
        if (isEnding || plan == null) {
            return !isEnding && fits(need);
        }
        return plan.layout().mayGrowFor(need, code);
    }

    @Override
    public NodeRoom roomFor(ResourceAmounts need, double present) {
        double further = 0;
        double ofNode = 0;
        for (Pool pool : pools.values()) {
            if (pool.fits(need)) {
                long open = pool.hosts().stream()
                        .filter(host -> host.phase() == Phase.OPEN)
                        .count();
                further += Math.max(0, pool.mostNodes() - open) * Packing.cpu(pool.size());
                ofNode = Math.max(ofNode, Packing.cpu(pool.size()));
            }
        }
        return new NodeRoom(present, further, ofNode);
    }

    @Override
    public OptionalLong arrivalMicros(ResourceAmounts need) {
        Plan plan = latest;
        return plan == null
                ? OptionalLong.empty()
                : pools.values().stream()
                        .filter(pool -> pool.fits(need))
                        .flatMapToLong(pool -> arrivals.computeIfAbsent(pool, plan::arrivalMicros).stream())
                        .min();
    }

    /** How long such a replica waits if a node must be added for it; 0 if no pool fits. */
    long startMicros(ResourceAmounts need) {
        return pools.values().stream()
                .filter(pool -> pool.fits(need))
                .mapToLong(pool -> pool.startTimes.usualMicros())
                .min()
                .orElse(0);
    }

    /** As of the latest plan; empty before the first. */
    public Optional<NodesStatus> status() {
        return Optional.ofNullable(latest).map(plan -> plan.status(ledgers));
    }

    /** By pool, what keeps it from its size, as of the latest plan; a node that is merely late does not count. */
    public Map<String, List<String>> troubles() {
        Plan plan = latest;
        Map<String, List<String>> troubles = new TreeMap<>();
        pools.forEach((name, pool) -> troubles.put(name, plan == null ? List.of() : plan.troubles(pool, false)));
        return troubles;
    }

    /** For so long the load needed these nodes, by pool. */
    void loadNeeded(Map<String, Double> nodes, double seconds) {
        ledgers.forEach((pool, ledger) -> ledger.needed(
                Math.max(
                        pool.config().minNodes(),
                        nodes.getOrDefault(pool.config().name(), 0.0)),
                seconds));
    }

    /** What the next controller should continue from. */
    public List<PoolMemory> memory() {
        return ledgers.values().stream().map(NodeLedger::memory).toList();
    }

    /** Continues from an earlier controller. Pools that are no longer configured are forgotten. */
    public void restore(List<PoolMemory> earlier) {
        for (PoolMemory memory : earlier) {
            Pool pool = pools.get(memory.pool());
            if (pool != null) {
                memory.startMicros().forEach(pool.startTimes::add);
                pool.nodeSize.restore(memory.nodeCpu());
                requireNonNull(ledgers.get(pool)).add(memory);
            }
        }
    }
}
