package io.swell.simulator.swell;

import static java.util.Objects.requireNonNull;

import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.simulator.Agenda;
import io.swell.simulator.Conditions;
import io.swell.simulator.NodeSeries;
import io.swell.simulator.SteeredPool;
import io.swell.simulator.Trace;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Simulates several deployments together on node pools, with the controller's own autoscaler, fleet and node planner. Requests have
 * their exact times; the controller acts up to ten times a second. A node joins after its pool's {@code start-time}.
 */
public final class ClusterSimulation {

    /**
     * A deployment and its requests. The cold start, the warm replicas, the callers and the SLO are taken from the conditions.
     *
     * @param isBehindHandle whether the trace's actor gets the calls of handles, and not the messages of routers
     */
    public record Load(DeploymentConfig deployment, Trace trace, Conditions conditions, boolean isBehindHandle) {

        public Load(DeploymentConfig deployment, Trace trace, Conditions conditions) {
            this(deployment, trace, conditions, false);
        }
    }

    /** So many calling processes that each knows little of how busy a replica is. */
    public static final int USUAL_CALLERS = 16;

    private static final long CYCLE_MICROS = 100_000;
    private static final int CYCLES_PER_SECOND = 10;
    private static final int CYCLES_PER_STATUS = 100;

    /** A longer load gets fewer plans. */
    private static final double LONG_SECONDS = 2 * 3_600;

    /** Enough for a controller to order the first nodes and fill them. */
    private static final long WARM_UP_MICROS = 20_000_000;

    /** Requests that have waited so long after the load without any replica, beyond all starts, will never get one. */
    private static final double PATIENCE_SECONDS = 3_600;

    private final SwellSettings settings;
    private final List<Load> loads;
    private final Map<DeploymentId, PlayedDeployment> deployments = new LinkedHashMap<>();
    private final Map<String, String> troubles = new TreeMap<>();
    private final List<PlayedDeployment> servers;
    private final List<PlayedDeployment> withActors;
    private final SimulatedPusher pusher;
    final PlayedController controller;
    private final Agenda agenda = new Agenda();
    final PlayedController.Platform platform;
    private LongConsumer eachSecond = second -> {};
    private long cycles;

    ClusterSimulation(SwellSettings settings, List<Load> loads, double phase) {
        this(settings, loads, phase, false, platform -> {});
    }

    /**
     * @param hasGates whether nodes hold requests back for their cores and heaps; it makes each request slower to simulate
     * @param preparation may change the platform before any controller sees it
     */
    ClusterSimulation(
            SwellSettings settings,
            List<Load> loads,
            double phase,
            boolean hasGates,
            Consumer<PlayedController.Platform> preparation) {
        this.settings = settings;
        this.loads = loads;
        Map<DeploymentId, LoadMeter> meters = new LinkedHashMap<>();
        loads.forEach(load -> meters.put(load.deployment().id(), new LoadMeter(0)));
        int callers = loads.stream()
                .mapToInt(load -> load.conditions().handles())
                .max()
                .orElse(1);
        this.pusher = new SimulatedPusher(meters, callers, settings.metricsPusher(), phase);
        for (Load load : loads) {
            DeploymentId id = load.deployment().id();
            deployments.put(id, new PlayedDeployment(load, pusher, agenda, hasGates));
        }
        this.withActors = deployments.values().stream()
                .filter(each -> each.actor.hasWindow())
                .toList();
        this.servers = deployments.values().stream()
                .filter(each -> each.config.isServer())
                .toList();
        this.platform = warmPlatform(preparation);
        this.controller = new PlayedController(settings, deployments, platform, false);
        controller.autoscaler.load().admit(SimulatedPusher.PROCESS, true, true);
        controller.autoscaler.wallTime(
                loads.stream()
                        .mapToLong(load -> load.trace().startMillis())
                        .max()
                        .orElse(0),
                0);
    }

    /**
     * Runs it. The same arguments always give the same result.
     *
     * @param settings with a node pool at least; its deployments are ignored
     * @param loads with a request at least
     * @param phase of the load reports, as a share of their interval
     * @param progress is told the share of the load that has been played, up to 1
     * @throws BadInput if the requests of a deployment never get a replica
     */
    public static ClusterOutcome run(SwellSettings settings, List<Load> loads, double phase, DoubleConsumer progress) {
        return new ClusterSimulation(settings, loads, phase).play(progress);
    }

    /** The length of the loads, for which nodes are counted. One of them must have a request. */
    public static double seconds(List<Load> loads) {
        return loads.stream()
                .map(Load::trace)
                .filter(trace -> trace.size() > 0)
                .mapToDouble(trace -> Math.max(trace.horizon(), trace.arrival(trace.size() - 1)))
                .max()
                .orElseThrow();
    }

    /** An earlier controller places the warm replicas, so that the one that is played learns nothing from starts without delay. */
    private PlayedController.Platform warmPlatform(Consumer<PlayedController.Platform> preparation) {
        PlayedController.Platform platform = new PlayedController.Platform(agenda);
        preparation.accept(platform);
        PlayedController earlier = new PlayedController(settings, deployments, platform, true);
        deployments.forEach((id, played) -> {
            int warm = played.conditions.bounded(played.conditions.warmReplicas());
            // An override would keep a single replica from sharing its processors. But with recommend-only, nothing
            // else brings a node.
            if (warm == 1 && !played.config.autoscaling().overlays().recommendOnly()) {
                earlier.autoscaler.adopt(id, warm);
            } else {
                earlier.autoscaler.order(
                        id, new ScalingOrder(ScalingOrder.Kind.SCALE, warm, ScalingOrder.UNLIMITED), 0);
            }
        });
        for (long now = 0; now < WARM_UP_MICROS; now += CYCLE_MICROS) {
            earlier.tick(now, false);
        }
        return platform;
    }

    /** Lets something outside Swell act during the load. It gets the seconds since the beginning. */
    void eachSecond(LongConsumer action) {
        eachSecond = action;
    }

    SteeredPool requestsOf(DeploymentId deployment) {
        return requireNonNull(deployments.get(deployment)).requests;
    }

    /** The ids of the nodes that start or run, oldest first. */
    List<String> stayingNodes() {
        return platform.nodes.values().stream()
                .filter(node -> !node.isEnding())
                .map(node -> node.id)
                .toList();
    }

    ClusterOutcome play(DoubleConsumer progress) {
        return play(progress, () -> {});
    }

    /** @param afterRequests is run when all have ended, before the outcome sorts their waits */
    ClusterOutcome play(DoubleConsumer progress, Runnable afterRequests) {
        List<Load> requested =
                loads.stream().filter(load -> load.trace().size() > 0).toList();
        double end = seconds(loads);
        double packed = 0;
        NodeSeries nodes = new NodeSeries(end);
        while (seconds() <= end || controller.status().isEmpty()) {
            // Nodes are counted up to the latest plan, so the last second needs one.
            controller.setSkipsQuietPlans(end > LONG_SECONDS && seconds() < end - 1);
            cycle();
            if (cycles % CYCLES_PER_SECOND == 0) {
                packed += packedTargets(settings.nodePools().getFirst());
                nodes.add(seconds() - 1, seconds(), controller.nodes());
                eachSecond.accept(cycles / CYCLES_PER_SECOND);
                progress.accept(Math.min(1, seconds() / end));
            }
        }
        Map<String, Usage> pools = new TreeMap<>();
        controller.status().orElseThrow().pools().forEach(pool -> pools.put(pool.name(), pool.usage()));
        int launched = controller.launched();
        finishRequests();
        afterRequests.run();
        return new ClusterOutcome(
                end,
                requested.stream()
                        .map(load -> load.deployment().id())
                        .map(id -> requireNonNull(deployments.get(id)).requests.outcome(id.name()))
                        .toList(),
                pools,
                pools.size() == 1 ? OptionalDouble.of(packed) : OptionalDouble.empty(),
                troubles,
                nodes.means(),
                launched);
    }

    private void cycle() {
        double now = seconds();
        agenda.playUntil(now);
        for (PlayedDeployment each : servers) {
            each.servers.sample(now, each.reservedNodes::contains, controller.autoscaler);
        }
        for (PlayedDeployment each : withActors) {
            each.checkAlarm(now);
        }
        boolean isReportDue = pusher.dueAt() <= now;
        if (isReportDue) {
            pusher.push(now, controller.autoscaler.load());
        }
        controller.tick(cycles * CYCLE_MICROS, isReportDue);
        if (cycles++ % CYCLES_PER_STATUS == 0) {
            controller
                    .troubles()
                    .forEach((pool, all) ->
                            all.stream().findFirst().ifPresent(first -> troubles.putIfAbsent(pool, first)));
        }
    }

    private double seconds() {
        return (double) cycles / CYCLES_PER_SECOND;
    }

    /** The resource of which the targets need most decides. */
    private double packedTargets(NodePoolConfig pool) {
        double nodes = pool.minNodes();
        for (Map.Entry<String, Double> offered : pool.resources().amounts().entrySet()) {
            double needed = 0;
            for (PlayedDeployment each : deployments.values()) {
                needed += controller.autoscaler.target(each.config.id())
                        * each.config.resources().amounts().getOrDefault(offered.getKey(), 0.0);
            }
            nodes = needed > 0 ? Math.max(nodes, Math.ceil(needed / offered.getValue() - 1e-9)) : nodes;
        }
        return Math.min(pool.maxNodes(), nodes);
    }

    private void finishRequests() {
        double longestStarts = loads.stream()
                        .mapToDouble(load -> load.conditions().coldStartSeconds())
                        .max()
                        .orElse(0)
                + settings.nodePools().stream()
                        .mapToDouble(pool -> pool.startTime().toSeconds())
                        .max()
                        .orElse(0);
        double servedAt = seconds();
        while (!deployments.values().stream().allMatch(each -> each.requests.isDone())) {
            cycle();
            if (deployments.values().stream()
                    .anyMatch(each -> !each.requests.isDone() && each.requests.running() > 0)) {
                servedAt = seconds();
            } else if (seconds() - servedAt > PATIENCE_SECONDS + longestStarts) {
                refuseAny(each -> each.requests.queued() > 0);
            }
        }
        refuseAny(each -> each.requests.state().isUnserved() && (!troubles.isEmpty() || !fitsAPool(each.config)));
    }

    /** Each node has processors and memory, even if its pool does not say how much. */
    private boolean fitsAPool(DeploymentConfig config) {
        return settings.nodePools().stream().anyMatch(pool -> {
            Map<String, Double> offered =
                    new HashMap<>(Map.of(Packing.CPU, Double.MAX_VALUE, Packing.MEMORY, Double.MAX_VALUE));
            offered.putAll(pool.resources().amounts());
            return config.resources().amounts().entrySet().stream()
                    .allMatch(need -> need.getValue() <= offered.getOrDefault(need.getKey(), 0.0));
        });
    }

    private void refuseAny(Predicate<PlayedDeployment> getsNoReplica) {
        for (PlayedDeployment each : deployments.values()) {
            if (getsNoReplica.test(each)) {
                throw BadInput.of(
                        "swell.node-pools",
                        "must have capacity for a replica of " + each.config.id() + ", whose requests never got one",
                        troubles.isEmpty()
                                ? "no node for " + Packing.words(each.config.resources())
                                : String.join("; ", troubles.values()));
            }
        }
    }
}
