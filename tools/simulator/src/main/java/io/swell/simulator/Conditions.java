package io.swell.simulator;

import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import java.time.Duration;
import java.util.List;

/**
 * The conditions, such as cold start and slots, under which a simulation compares autoscalers.
 *
 * @param slots requests a replica works on at a time
 * @param coldStart from the order of a replica until it accepts requests
 * @param slo a request that waits longer is a violation
 * @param minReplicas fewest replicas a target may ask for
 * @param maxReplicas most replicas a target may ask for
 * @param warmReplicas replicas that run at the start
 * @param measuredStarts replace {@code coldStart} if there are any
 * @param handles over which the requests are spread evenly; with more of them, a burst is reported later. In a simulation with nodes,
 *     each stands for a calling process, which sees only its own requests
 * @param backend what the handlers share
 * @param cpu processors that a replica reserves; they matter for requests with a CPU time
 * @param warmUp for which code is slower in a new JVM; only simulations with nodes have JVMs
 * @param heap of each node, or of each replica in a simulation without nodes
 */
public record Conditions(
        int slots,
        Duration coldStart,
        Duration slo,
        int minReplicas,
        int maxReplicas,
        int warmReplicas,
        MeasuredStarts measuredStarts,
        int handles,
        Backend backend,
        double cpu,
        Duration warmUp,
        Heap heap,
        Callers callers) {

    /** The slots of a server without a limit, and of a pod whose requests have CPU times: the default of Tomcat and Jetty. */
    public static final int POD_THREADS = 200;

    private static final double WARM_FROM = 60;
    private static final double WARM_TO = 300;

    public Conditions {
        require(slots >= 1, "slots must be at least 1", slots);
        require(!coldStart.isNegative(), "cold start must not be negative", coldStart);
        require(!slo.isNegative(), "slo must not be negative", slo);
        require(minReplicas >= 0, "min replicas must be at least 0", minReplicas);
        require(maxReplicas >= Math.max(1, minReplicas), "max replicas must be at least 1 and min", maxReplicas);
        require(warmReplicas >= 0, "warm replicas must be at least 0", warmReplicas);
    }

    /** Every start takes the same time, and there is one handle. */
    public Conditions(int slots, Duration coldStart, Duration slo, int minReplicas, int maxReplicas, int warmReplicas) {
        this(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                MeasuredStarts.NONE,
                1,
                Backend.UNLIMITED,
                1,
                Duration.ZERO,
                Heap.UNKNOWN,
                Callers.PATIENT);
    }

    /** As the deployment is configured, with warm replicas for the beginning of the load. */
    public static Conditions of(
            DeploymentConfig config, SwellSettings settings, Trace trace, Duration coldStart, Duration slo) {
        AutoscalingConfig bounds = config.autoscaling();
        return new Conditions(slots(config, trace), coldStart, slo, bounds.minReplicas(), bounds.maxReplicas(), 0)
                .withCpu(cpuOf(config, settings.nodePools()))
                .withCallers(Callers.of(config, settings, trace, slo))
                .warmFor(trace);
    }

    /** Whether each replica is a node behind a load balancer. */
    public boolean isServer() {
        return callers.balancer().isPresent();
    }

    /** The concurrent requests that fill a replica. A server's node is as full as the fullest of its threads, CPUs and connections. */
    public int capacity(Trace trace) {
        return isServer()
                ? filling(trace, cpu, backend.isLocal() ? Math.min(slots, backend.capacity()) : slots)
                : slots;
    }

    /** With the {@linkplain #warmReplicas(Trace, int) warm replicas} that suit the load. */
    public Conditions warmFor(Trace trace) {
        return withWarmReplicas(trace.size() == 0 ? 0 : warmReplicas(trace, capacity(trace)));
    }

    private static void require(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ", was: " + value);
        }
    }

    /**
     * As many replicas as the work of the second to the fifth minute would keep half busy; at least one. Of a trace that ends
     * within two minutes, all of it counts.
     */
    public static int warmReplicas(Trace trace, int slots) {
        double last = Math.max(1, trace.arrival(trace.size() - 1));
        double busy = trace.busySlots(last < 2 * WARM_FROM ? 0 : WARM_FROM, Math.min(last, WARM_TO));
        return (int) Math.clamp(Math.ceil(busy / (0.5 * slots)), 1, Integer.MAX_VALUE);
    }

    public double coldStartSeconds() {
        return seconds(coldStart);
    }

    public double sloSeconds() {
        return seconds(slo);
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    public Conditions withWarmReplicas(int replicas) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                replicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                warmUp,
                heap,
                callers);
    }

    public Conditions withBackend(Backend shared) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                shared,
                cpu,
                warmUp,
                heap,
                callers);
    }

    public Conditions withSlots(int each) {
        return new Conditions(
                each,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                warmUp,
                heap,
                callers);
    }

    /** A server that declares no processors has those of its node. */
    private static double cpuOf(DeploymentConfig config, List<NodePoolConfig> pools) {
        if (!config.isServer() || SlotConfig.of(config).cpu() > 0) {
            return cpuOf(config);
        }
        return pools.stream()
                .map(NodePoolConfig::resources)
                .filter(offered -> offered.amounts().containsKey(ResourceAmounts.SERVER))
                .mapToDouble(Packing::cpu)
                .filter(offered -> offered > 0)
                .findFirst()
                .orElse(1);
    }

    private static double cpuOf(DeploymentConfig config) {
        double reserved = SlotConfig.of(config).cpu();
        return reserved > 0 ? reserved : 1;
    }

    /**
     * The slots of a deployment for what cannot measure them, such as a fixed fleet. For {@code auto}, they are the requests that fill
     * a replica's processors, and without CPU times the default. A server has its threads, unless it has a limit. An actor has
     * what it works on at a time.
     */
    public static int slots(DeploymentConfig config, Trace trace) {
        if (config.isServer()) {
            return config.measuresSlots() ? POD_THREADS : config.maxOngoingRequests();
        }
        int slots = config.measuresSlots() && trace.hasCpu()
                ? filling(trace, cpuOf(config), config.maxOngoingRequests())
                : SlotConfig.of(config).first();
        return new SimulatedActor(config, trace).atATime(slots);
    }

    /** The concurrent requests that keep so many processors busy, up to a bound. */
    public static int filling(Trace trace, double processors, int most) {
        return (int) Math.max(
                1, Math.min(most, Math.ceil(processors * trace.work() / Math.max(1e-9, trace.cpuWork()) - 0.1)));
    }

    public Conditions withWarmUp(Duration time) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                time,
                heap,
                callers);
    }

    public Conditions withHeap(Heap its) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                warmUp,
                its,
                callers);
    }

    public Conditions withHandles(int count) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                count,
                backend,
                cpu,
                warmUp,
                heap,
                callers);
    }

    public Conditions withCpu(double processors) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                processors,
                warmUp,
                heap,
                callers);
    }

    public Conditions withCallers(Callers others) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                warmUp,
                heap,
                others);
    }

    public Conditions withStarts(MeasuredStarts starts) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                minReplicas,
                maxReplicas,
                warmReplicas,
                starts,
                handles,
                backend,
                cpu,
                warmUp,
                heap,
                callers);
    }

    public double warmUpSeconds() {
        return seconds(warmUp);
    }

    /** When code is warm that begins to run in a new JVM now. What runs before the load begins is warm. */
    public double warmAt(double now) {
        return now == 0 ? 0 : now + warmUpSeconds();
    }

    public Conditions withBounds(int fewest, int most) {
        return new Conditions(
                slots,
                coldStart,
                slo,
                fewest,
                most,
                warmReplicas,
                measuredStarts,
                handles,
                backend,
                cpu,
                warmUp,
                heap,
                callers);
    }

    /** The number of replicas between the bounds that is nearest. */
    public int bounded(int replicas) {
        return Math.max(minReplicas, Math.min(maxReplicas, replicas));
    }
}
