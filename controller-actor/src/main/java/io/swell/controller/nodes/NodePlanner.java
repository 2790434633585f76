package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot;
import io.swell.controller.fleet.FleetSnapshot.Demand;
import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.FleetSnapshot.Kind;
import io.swell.controller.fleet.FleetSnapshot.Phase;
import io.swell.controller.fleet.NodeSupply;
import io.swell.controller.nodes.Consolidation.Surplus;
import io.swell.controller.nodes.Room.Shape;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.NodesStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes the pools add and remove. A plan has four steps:
 *
 * <pre>
 * which nodes exist, and which are on their way?       {@link Roster}
 * where do missing replicas and the spare room go?     {@link Layout}, {@link SpareRoom}
 * which nodes can the others do without?               {@link Consolidation}
 * what follows for fleet, hosts and providers?         {@link Pool}, {@link ProviderLine}
 * </pre>
 *
 * The controller and the simulator use it through {@link NodeScaler}.
 */
public final class NodePlanner implements NodeSupply {

    private final Map<String, Pool> pools = new TreeMap<>();
    /** Members that name no pool, and when each was first seen. */
    private final Map<ProcessId, Long> anonymous = new HashMap<>();

    private @Nullable Plan latest;
    private boolean isEnding;

    public NodePlanner(List<NodePoolConfig> configs) {
        configs.forEach(config -> pools.put(config.name(), new Pool(config)));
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
        pools.values().forEach(pool -> pool.ledger.count(pool, layout, shapes, now));
        if (!isEnding) {
            layout.placeMissing(fleet.deployments());
            SpareRoom.place(layout, fleet.deployments(), pools.values(), now);
            keepMinimums(layout, unread);
        }
        Consolidation consolidation = new Consolidation(layout);
        String hold = whyNoneIsRemoved(fleet, hasWatched);
        Set<HostState> reopened =
                layout.reopened.stream().map(room -> requireNonNull(room.host)).collect(Collectors.toSet());
        List<NodeCommand> commands = new ArrayList<>();
        layout.reopened.forEach(room ->
                commands.add(new NodeCommand.Open(requireNonNull(room.host).process())));
        Map<Pool, List<Surplus>> waiting = new HashMap<>();
        for (Pool pool : pools.values()) {
            waiting.put(pool, pool.close(consolidation.surplus(pool), hold.isEmpty(), commands, now));
            pool.seal(reopened, commands);
            pool.call(layout.growth(pool), hold.isEmpty(), commands, now);
        }
        latest = new Plan(layout, consolidation, waiting, hold, now);
        return commands;
    }

    private void observe(FleetSnapshot fleet, long now) {
        Map<String, List<HostState>> byPool = fleet.hosts().stream()
                .collect(Collectors.groupingBy(host -> host.node().pool()));
        Map<ProcessId, Long> before = Map.copyOf(anonymous);
        anonymous.clear();
        for (HostState host : byPool.getOrDefault("", List.of())) {
            if (host.kind() != Kind.MAY_RUN_CONTROLLER) {
                anonymous.put(
                        host.process(),
                        host.kind() == Kind.OLDER ? Long.MAX_VALUE : before.getOrDefault(host.process(), now));
            }
        }
        List<Long> seen = List.copyOf(anonymous.values());
        pools.forEach(
                (name, pool) -> pool.observe(byPool.getOrDefault(name, List.of()), seen, fleet.allReported(), now));
    }

    private void keepMinimums(Layout layout, Collection<DeploymentId> unread) {
        pools.values().forEach(pool -> pool.keepOneFor(""));
        for (DeploymentId worker : unread) {
            Demand demand = layout.demands.get(worker);
            if (demand != null) {
                SpareRoom.homeOf(layout, demand)
                        .ifPresent(
                                pool -> pool.keepOneFor("no process outside the pools reads the backlog of " + worker));
            }
        }
        pools.values().forEach(pool -> layout.keepAtLeast(pool, pool.fewestNodes(), "the pool's minimum"));
    }

    private String whyNoneIsRemoved(FleetSnapshot fleet, boolean hasWatched) {
        if (isEnding) {
            return "the cluster ends";
        }
        if (!fleet.allReported()) {
            return "a member has not reported its replicas";
        }
        if (fleet.hosts().stream()
                .anyMatch(host -> !host.reachable() && host.phase() != Phase.SEALED && host.serves())) {
            return "the replicas of an unreachable node may need room";
        }
        return hasWatched ? "" : "the controller has not watched the load for a look-back period";
    }

    /** Takes in the answer to a {@link NodeCommand.Call}. A plan should follow at once. */
    public void answered(ProviderAnswer answer, long now) {
        requireNonNull(pools.get(answer.pool())).line.answered(answer, now);
    }

    /**
     * Leaves all pools alone, since another cluster may be using their nodes: no provider is called, and no node is closed or given
     * up. Afterwards, each absent node has the whole {@code start-timeout} to join this cluster.
     *
     * @param why for the status; empty to go on
     */
    public void suspend(String why, long now) {
        pools.values().forEach(pool -> pool.line.suspend(why, now));
    }

    /** The last controller of the cluster ends: nothing is ordered any more, and no replica waits for a node. */
    public void clusterEnds() {
        isEnding = true;
    }

    public boolean hasPools() {
        return !pools.isEmpty();
    }

    @Override
    public boolean isPool(String name) {
        return pools.containsKey(name);
    }

    @Override
    public boolean fits(ResourceAmounts need) {
        return pools.values().stream().anyMatch(pool -> pool.fits(need));
    }

    @Override
    public boolean mayGrowFor(ResourceAmounts need, String version) {
        Plan plan = latest;
        if (isEnding || plan == null) {
            return !isEnding && fits(need);
        }
        return plan.layout().poolsFor(plan.layout().shapes.of(need), version).stream()
                .anyMatch(pool -> pool.mayGrow(plan.atMicros()));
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
        return Optional.ofNullable(latest).map(plan -> plan.status(pools.values()));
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
        pools.forEach((name, pool) ->
                pool.ledger.needed(Math.max(pool.config().minNodes(), nodes.getOrDefault(name, 0.0)), seconds));
    }

    /** What the next controller should continue from. */
    public List<PoolMemory> memory() {
        return pools.values().stream()
                .map(pool -> new PoolMemory(
                        pool.config().name(),
                        pool.startTimes.all(),
                        pool.ledger.usage(pool.config().pricePerHour()),
                        pool.ledger.secondsByNeed()))
                .toList();
    }

    /** Continues from an earlier controller. Pools that are no longer configured are forgotten. */
    public void restore(List<PoolMemory> earlier) {
        for (PoolMemory memory : earlier) {
            Pool pool = pools.get(memory.pool());
            if (pool != null) {
                memory.startMicros().forEach(pool.startTimes::add);
                pool.ledger.add(memory);
            }
        }
    }
}
