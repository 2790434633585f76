package io.swell.replica.host;

import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ProcessorGuard;
import io.swell.replica.processors.ProcessorGuard.Tenant;
import io.swell.replica.processors.ServiceThreads;
import io.swell.replica.processors.ThreadGauge;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a node's CPU use, and applies the concurrency limits that the {@link ProcessorGuard} decides to its replicas. One thread
 * only.
 */
final class HostProcessors {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(HostProcessors.class);

    /** Deployments that use less than this many processors are not followed. */
    private static final double NEGLIGIBLE_CPU = 0.005;

    private final ProcessGauge process;
    private final ProcessorGuard guard;
    private final ServiceThreads services;
    private final ReplicaInventory inventory;
    private final UserDispatchers dispatchers;
    /** Processors that the host offers to replicas, which may be more than it has. */
    private final double offeredCpu;

    private final Set<DeploymentId> logged = new HashSet<>();

    private long readNanos = System.nanoTime();
    private int turn;

    HostProcessors(
            ProcessGauge process,
            ReplicaInventory inventory,
            UserDispatchers dispatchers,
            ServiceThreads services,
            ReplicaHostSettings settings) {
        this.process = process;
        this.inventory = inventory;
        this.dispatchers = dispatchers;
        this.services = services;
        this.guard = new ProcessorGuard(settings.processorGuard());
        this.offeredCpu = settings.resources().amounts().getOrDefault("cpu", 0.0);
    }

    /** Measures, sets the limits, and returns the use. */
    HostUse check() {
        long now = System.nanoTime();
        double seconds = Math.max(1e-3, (now - readNanos) / 1e9);
        readNanos = now;
        ProcessGauge.Reading whole = process.read(seconds);
        Map<DeploymentId, ThreadGauge.Reading> active = readThreads(whole, seconds);
        Map<DeploymentId, List<HostedEntry>> replicas =
                active.isEmpty() ? Map.of() : inventory.runningOf(active.keySet());
        List<Tenant> tenants = new ArrayList<>();
        replicas.forEach((deployment, entries) -> tenants.add(new Tenant(
                deployment,
                entries.size(),
                entries.stream()
                        .mapToInt(entry -> entry.spec().maxOngoingRequests())
                        .sum(),
                entries.stream().mapToInt(entry -> entry.gauge().ongoing()).sum(),
                entries.stream().mapToDouble(entry -> entry.spec().cpu()).sum()
                        / Math.max(offeredCpu, whole.processors()),
                active.getOrDefault(deployment, ThreadGauge.Reading.IDLE))));
        HostUse use = guard.observe(whole, tenants);
        turn = (turn + 1) % Short.MAX_VALUE;
        replicas.forEach(this::limit);
        return use;
    }

    /** Of the deployments that compute, or that the guard follows. */
    private Map<DeploymentId, ThreadGauge.Reading> readThreads(ProcessGauge.Reading whole, double seconds) {
        boolean isBusy = ProcessorGuard.isBusy(whole);
        Map<DeploymentId, ThreadGauge.Reading> readings = new HashMap<>();
        dispatchers.forEachGauge((deployment, gauge) -> readings.put(deployment, gauge.read(seconds, isBusy)));
        double measured =
                readings.values().stream().mapToDouble(ThreadGauge.Reading::cpu).sum();
        services.read(whole.cpu() - measured, isBusy)
                .forEach((deployment, virtual) -> readings.merge(deployment, virtual, ThreadGauge.Reading::plus));
        readings.entrySet().removeIf(each -> each.getValue().cpu() < NEGLIGIBLE_CPU && !guard.follows(each.getKey()));
        return readings;
    }

    private void limit(DeploymentId deployment, List<HostedEntry> entries) {
        OptionalInt limit = guard.limit(deployment);
        if (limit.isEmpty()) {
            entries.forEach(entry -> entry.gauge().allow(Integer.MAX_VALUE));
            return;
        }
        if (logged.add(deployment)) {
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
