package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Settings of a process that runs replicas.
 *
 * @param resources for all its replicas
 * @param reportInterval how often a report is repeated until it is acknowledged
 * @param dispatcher configuration path of the dispatcher user code runs on
 * @param replacementTimeout how long a process that leaves waits for its replicas to be replaced elsewhere
 * @param pool the node pool that started this process; empty for none
 * @param nodeId under which the pool's provider lists this process; empty without a pool
 * @param zone nodes that may fail together have the same one; empty for none
 * @param processorGuard whether concurrency is limited while many threads wait for a processor
 * @param servesCallers whether calls enter the cluster through this process
 * @param maxWarmUp after which code counts as warm in any case; 0 if it does from the start
 * @param followsCpuLimit whether it offers the processors that the JVM has at each time, as with {@code cpu = auto}
 */
@InternalApi
public record ReplicaHostSettings(
        ResourceAmounts resources,
        Duration reportInterval,
        String dispatcher,
        Duration replacementTimeout,
        String pool,
        String nodeId,
        String zone,
        boolean processorGuard,
        boolean servesCallers,
        Duration maxWarmUp,
        boolean followsCpuLimit) {

    /** Share of the heap at which a node is full. The collector and the calls in progress need the rest. */
    public static final double FULL_HEAP = 0.8;

    /** The live heap of a node without replicas, rounded up. */
    private static final double OWN_BYTES = 32 << 20;

    /** That of a host name, and of a pod. */
    private static final int LONGEST_ID = 253;

    /** The values of {@code auto} in this JVM. */
    private static final Map<String, Supplier<Double>> AUTO = Map.of(
            "cpu", () -> (double) Runtime.getRuntime().availableProcessors(), "memory", ResourceAmounts::autoMemory);

    /** HOCON reads a name of digits, such as a process id, as a number. */
    private static final ValueType<String> NAME =
            new ValueType<>("must be text", "text", value -> value.atKey("it").getString("it"));

    private static final ValueType<Boolean> IS_AUTO =
            new ValueType<>("may be anything", false, ResourceAmounts::isAuto);

    public ReplicaHostSettings {
        new Require()
                .timer("report-interval", reportInterval)
                .notBlank("dispatcher", dispatcher)
                .timerOrZero("replacement-timeout", replacementTimeout)
                .timerOrZero("max-warm-up", maxWarmUp)
                .that(pool.isEmpty() || DeploymentId.isLegal(pool), "pool", DeploymentId.RULE, pool)
                .that(pool.isEmpty() || !nodeId.isBlank(), "node-id", "must be set if pool is", "''", "pool")
                .that(nodeId.length() <= LONGEST_ID, "node-id", "must have at most 253 characters", nodeId)
                .that(zone.length() <= LONGEST_ID, "zone", "must have at most 253 characters", zone)
                .orThrow();
    }

    /** What it offers while the JVM has so many processors. A container's limit may change at any time. */
    public ResourceAmounts resourcesWith(int processors) {
        Map<String, Double> amounts = new HashMap<>(resources.amounts());
        amounts.computeIfPresent("cpu", (_, given) -> followsCpuLimit ? processors : given);
        return new ResourceAmounts(amounts);
    }

    /** What {@code memory = auto} offers of a heap, in bytes. */
    public static double offeredOf(long heap) {
        return Math.floor(Math.max(heap / 4.0, FULL_HEAP * heap - OWN_BYTES));
    }

    /** Reads the content of {@code swell.replica-host}; Akka reads the dispatchers in it. */
    static Optional<ReplicaHostSettings> read(ConfigSection section) {
        ConfigSection dispatcher = section.section("user-code-dispatcher");
        // Only checked here; the threads are made from Akka's settings. Akka would ignore these keys in a dispatcher.
        for (String key :
                List.of("virtual-threads", "virtual-threads-for-services", "quick-actors-on-default-dispatcher")) {
            section.read(key, ValueType.TRUTH);
            dispatcher.require(!dispatcher.keys().contains(key), key, "must stand directly under swell.replica-host");
        }
        ConfigSection resources = section.section("resources");
        return section.build(() -> new ReplicaHostSettings(
                section.part(ResourceAmounts.read(resources, AUTO), ResourceAmounts.NONE),
                section.duration("report-interval"),
                section.text("dispatcher"),
                section.duration("replacement-timeout"),
                section.read("pool", NAME),
                section.read("node-id", NAME),
                section.read("zone", NAME),
                section.read("processor-guard", ValueType.TRUTH),
                section.read("serves-callers", ValueType.TRUTH),
                section.duration("max-warm-up"),
                resources.optional("cpu", IS_AUTO).orElse(false)));
    }
}
