package io.swell.replica.host;

import io.swell.replica.pace.ActorPace;
import io.swell.replica.processors.ApplicationCpu;
import io.swell.replica.processors.ChildProcesses;
import io.swell.replica.processors.JvmThreads;
import io.swell.replica.processors.PoolWaits;
import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ProcessorGuard;
import io.swell.replica.processors.ProcessorGuard.Tenant;
import io.swell.replica.processors.ServiceThreads;
import io.swell.replica.processors.ThreadGauge;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a node's CPU use, and applies the concurrency limits that the {@link ProcessorGuard} decides to its replicas. One thread
 * only.
 */
final class HostProcessors {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(HostProcessors.class);

    /** Deployments that use fewer processors and slots than this are not followed. */
    private static final double NEGLIGIBLE = 0.005;

    /** Reading stacks stops the JVM briefly, and fewer calls cannot crowd a pool much. */
    private static final double FEWEST_CALLS_FOR_POOL_WAITS = 3;

    /** For reading stacks in one check, which is 1 % of the time. */
    private static final long STACKS_NANOS = 10_000_000;

    /** What was measured of one deployment since the last check, as means. */
    private static final class Use {
        ThreadGauge.Reading threads = ThreadGauge.Reading.IDLE;
        double calls;
        double borrowedCpu;
        boolean hasThreads;

        void read(ThreadGauge gauge, double seconds, boolean isBusy) {
            add(gauge.read(seconds, isBusy));
            hasThreads |= gauge.hasThreads();
        }

        void add(ThreadGauge.Reading more) {
            threads = threads.plus(more);
        }

        double cpu() {
            return threads.cpu() + borrowedCpu;
        }
    }

    private final ProcessGauge process;
    private final JvmThreads jvm = new JvmThreads();
    private final ChildProcesses children = new ChildProcesses();
    private final HostLoad load = new HostLoad();
    private final ProcessorGuard guard;
    private final ServiceThreads services;
    private final Consumer<DeploymentId> inUse;
    private final UserDispatchers dispatchers;
    private final ReplicaHostSettings settings;

    private final Set<DeploymentId> logged = new HashSet<>();

    private Map<DeploymentId, Double> poolWaits = Map.of();
    private long readNanos = System.nanoTime();
    private long compiledMillis = JvmThreads.compiledMillis();
    private int turn;

    /** @param inUse is told of the deployments that must be read again */
    HostProcessors(
            ProcessGauge process,
            Consumer<DeploymentId> inUse,
            UserDispatchers dispatchers,
            ServiceThreads services,
            ReplicaHostSettings settings) {
        this.process = process;
        this.inUse = inUse;
        this.dispatchers = dispatchers;
        this.services = services;
        this.guard = new ProcessorGuard(settings.processorGuard());
        this.settings = settings;
    }

    /** Measures these replicas, sets their limits, and returns their use. The rest goes to {@code application}. */
    HostUse check(Map<DeploymentId, List<HostedEntry>> hosted, Consumer<ApplicationCpu> application) {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - readNanos) / 1e9);
        readNanos = now;
        ProcessGauge.Reading whole = process.read(seconds);
        Map<DeploymentId, Use> active = readActive(hosted, seconds, ProcessorGuard.isBusy(whole));
        Map<DeploymentId, List<HostedEntry>> replicas = active.keySet().stream()
                .flatMap(deployment -> hosted.getOrDefault(deployment, List.of()).stream())
                .filter(HostedEntry::isRunning)
                .collect(Collectors.groupingBy(entry -> entry.replica().deployment()));
        List<Tenant> tenants = replicas.isEmpty() ? List.of() : tenants(replicas, active, whole);
        HostUse use = guard.observe(whole, tenants);
        turn = (turn + 1) % Short.MAX_VALUE;
        replicas.forEach(this::limit);
        tellWaits(hosted, use);
        long compiledBefore = compiledMillis;
        compiledMillis = JvmThreads.compiledMillis();
        double rest = whole.cpu()
                - tenants.stream().mapToDouble(each -> each.threads().cpu()).sum()
                - (compiledMillis - compiledBefore) / 1e3 / seconds;
        application.accept(new ApplicationCpu(whole.processors(), Math.max(0, rest), ProcessorGuard.isBusy(whole)));
        load.observe(readings(hosted, tenants), Math.max(0, rest), whole.processors());
        return withActors(withPoolWaits(use, replicas), replicas)
                .plusCpu(children.read(seconds, !use.deployments().isEmpty()));
    }

    void makeRoomForAdmission() {
        guard.makeRoomForAdmission();
    }

    void forget(DeploymentId removed) {
        logged.remove(removed);
    }

    /** Also of those without a call in this second, since they may get one before the next check. */
    private static Map<DeploymentId, HostLoad.Reading> readings(
            Map<DeploymentId, List<HostedEntry>> hosted, List<Tenant> active) {
        Map<DeploymentId, HostLoad.Reading> readings = new HashMap<>();
        for (Tenant each : active) {
            readings.put(
                    each.deployment(),
                    new HostLoad.Reading(
                            new ArrayList<>(),
                            each.threads().cpu(),
                            each.ongoing(),
                            each.threads().waiting()));
        }
        hosted.forEach((deployment, entries) -> readings.computeIfAbsent(
                        deployment, idle -> new HostLoad.Reading(new ArrayList<>(), 0, 0, 0))
                .replicas()
                .addAll(entries.stream().map(HostedEntry::gauge).toList()));
        return readings;
    }

    private static void tellWaits(Map<DeploymentId, List<HostedEntry>> hosted, HostUse use) {
        Map<DeploymentId, HostUse.Share> shares = new HashMap<>();
        use.deployments().forEach(share -> shares.put(share.deployment(), share));
        hosted.forEach((deployment, entries) -> {
            HostUse.Share share = shares.get(deployment);
            for (HostedEntry entry : entries) {
                entry.gauge()
                        .waits()
                        .lately(share == null ? 0 : share.calls(), share == null ? 0 : share.waitingForCpu());
            }
        });
    }

    private static HostUse withActors(HostUse use, Map<DeploymentId, List<HostedEntry>> replicas) {
        return use.withDeployments(use.deployments().stream()
                .map(share -> share.withActor(replicas.getOrDefault(share.deployment(), List.of()).stream()
                        .map(entry -> entry.gauge().pace())
                        .distinct()
                        .map(ActorPace::read)
                        .reduce(ActorUse.NONE, (one, other) -> one.with(1, other, 1))))
                .toList());
    }

    /** If reading all stacks would stop the JVM for too long, chance decides whose are read. The others keep their means. */
    private HostUse withPoolWaits(HostUse use, Map<DeploymentId, List<HostedEntry>> replicas) {
        List<HostUse.Share> busy = new ArrayList<>(use.deployments());
        busy.removeIf(share -> share.calls() < FEWEST_CALLS_FOR_POOL_WAITS);
        Collections.shuffle(busy);
        Map<DeploymentId, Double> earlier = poolWaits;
        poolWaits = new HashMap<>();
        long beganNanos = System.nanoTime();
        for (HostUse.Share share : busy) {
            double mean = earlier.getOrDefault(share.deployment(), 0.0);
            if (poolWaits.isEmpty() || System.nanoTime() - beganNanos < STACKS_NANOS) {
                List<Thread> threads = threadsOf(share, replicas.getOrDefault(share.deployment(), List.of()));
                mean += HostUse.READING_WEIGHT * (PoolWaits.among(threads) - mean);
            }
            poolWaits.put(share.deployment(), mean);
        }
        return use.withDeployments(use.deployments().stream()
                .map(share -> share.withWaitingForPool(
                        Math.round(10 * poolWaits.getOrDefault(share.deployment(), 0.0)) / 10.0))
                .toList());
    }

    private List<Thread> threadsOf(HostUse.Share share, List<HostedEntry> entries) {
        List<Thread> threads =
                new ArrayList<>(dispatchers.gauge(share.deployment()).threads());
        threads.addAll(services.threads(share.deployment()));
        if (share.measuredSlots() == 0) {
            entries.forEach(entry -> threads.addAll(entry.gauge().jobThreads().threads()));
        }
        return threads;
    }

    /** Of the deployments that compute or have calls, or that the guard follows. */
    private Map<DeploymentId, Use> readActive(
            Map<DeploymentId, List<HostedEntry>> hosted, double seconds, boolean isBusy) {
        Map<DeploymentId, Use> uses = new HashMap<>();
        hosted.forEach((deployment, entries) -> {
            Use use = new Use();
            use.read(dispatchers.gauge(deployment), seconds, isBusy);
            for (HostedEntry entry : entries) {
                double busySeconds = entry.gauge().takeBusySeconds();
                use.calls += busySeconds / seconds;
                use.borrowedCpu += entry.gauge().borrowed().takeSeconds(busySeconds) / seconds;
                use.borrowedCpu += entry.gauge().takeSecondsOfChildren(busySeconds > 0) / seconds;
                use.read(entry.gauge().jobThreads(), seconds, isBusy);
            }
            if (Math.max(use.cpu(), use.calls) >= NEGLIGIBLE || guard.follows(deployment)) {
                uses.put(deployment, use);
            }
            if (use.hasThreads || uses.containsKey(deployment)) {
                inUse.accept(deployment);
            }
        });
        return uses;
    }

    /** Adds what virtual threads and the JVM's helpers have used. */
    private List<Tenant> tenants(
            Map<DeploymentId, List<HostedEntry>> replicas, Map<DeploymentId, Use> uses, ProcessGauge.Reading whole) {
        JvmThreads.Reading threads = jvm.read();
        Map<DeploymentId, ThreadGauge.Reading> virtual = services.read(uses.keySet(), threads);
        uses.forEach((deployment, use) -> use.add(virtual.getOrDefault(deployment, ThreadGauge.Reading.IDLE)));
        double overhead = threads.overhead(
                whole.cpu(),
                uses.values().stream().mapToDouble(Use::cpu).sum(),
                uses.values().stream().mapToDouble(use -> use.borrowedCpu).sum());
        // A host may offer more than it has.
        double offeredCpu = settings.resourcesWith((int) Math.ceil(whole.processors()))
                .amounts()
                .getOrDefault("cpu", 0.0);
        List<Tenant> tenants = new ArrayList<>();
        replicas.forEach((deployment, entries) -> {
            Use use = Objects.requireNonNull(uses.get(deployment));
            tenants.add(new Tenant(
                    deployment,
                    entries.size(),
                    entries.stream()
                            .filter(entry -> entry.gauge().obeysLimits())
                            .mapToInt(entry -> entry.spec().maxOngoingRequests())
                            .sum(),
                    entries.stream()
                            .mapToInt(entry -> entry.gauge().measuredSlots())
                            .max()
                            .orElse(0),
                    use.calls,
                    entries.stream().mapToDouble(entry -> entry.spec().cpu()).sum()
                            / Math.max(offeredCpu, whole.processors()),
                    new ThreadGauge.Reading(overhead * use.cpu(), use.threads.waiting())));
        });
        return tenants;
    }

    private void limit(DeploymentId deployment, List<HostedEntry> entries) {
        OptionalInt limit = guard.limit(deployment);
        if (limit.isEmpty()) {
            entries.forEach(entry -> entry.gauge().allow(Integer.MAX_VALUE));
            return;
        }
        if (!guard.makesRoom() && logged.add(deployment)) {
            LOG.warn(
                    "CPU is saturated; limiting concurrent requests on this node. Raise the deployment's resources.cpu, or add nodes. Logged once; swell.replica-host.processor-guard turns this off. deployment={} atOnce={}",
                    deployment,
                    limit.getAsInt());
        }
        int[] ongoing =
                entries.stream().mapToInt(entry -> entry.gauge().ongoing()).toArray();
        int[] slots = ProcessorGuard.divide(limit.getAsInt(), ongoing, turn);
        for (int i = 0; i < slots.length; i++) {
            entries.get(i).gauge().allow(slots[i]);
        }
    }
}
