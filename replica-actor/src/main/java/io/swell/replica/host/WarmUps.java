package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.HostCommand.StartReplica;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The {@link WarmUp} of each deployment on a host. It outlasts replicas and configurations, as compiled code does. One thread only. */
final class WarmUps {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** By deployment and handler. */
    private final Map<DeploymentId, Map<String, WarmUp>> byCode = new HashMap<>();

    private final Set<ReplicaId> underWay = new LinkedHashSet<>();
    private final ReplicaInventory inventory;
    private final Duration limit;

    WarmUps(ReplicaInventory inventory, Duration limit) {
        this.inventory = inventory;
        this.limit = limit;
    }

    WarmUp of(StartReplica order) {
        WarmUp warmUp = byCode.computeIfAbsent(order.replica().deployment(), first -> new HashMap<>(2))
                .computeIfAbsent(
                        order.spec().handler(),
                        first -> new WarmUp(Duration.of(order.usualCallMicros(), ChronoUnit.MICROS), limit));
        if (!warmUp.isOver()) {
            underWay.add(order.replica());
        }
        return warmUp;
    }

    void forget(DeploymentId removed) {
        byCode.remove(removed);
    }

    /** Whether {@link #check} is still needed. */
    boolean areUnderWay() {
        underWay.removeIf(replica ->
                inventory.find(replica).filter(HostedEntry::isWarming).isEmpty());
        return !underWay.isEmpty();
    }

    /** Measures, and returns the replicas that have become warm. */
    List<ReplicaId> check() {
        WarmUp.Reading now = new WarmUp.Reading(System.nanoTime(), compiledNanos());
        List<HostedEntry> warming = underWay.stream()
                .flatMap(replica -> inventory.find(replica).stream())
                .filter(entry -> entry.isRunning() && entry.isWarming())
                .toList();
        warming.stream()
                .collect(Collectors.toMap(
                        HostedEntry::warmUp, entry -> Math.min(1, entry.gauge().ongoing()), Integer::sum))
                .forEach((warmUp, busy) -> warmUp.check(now, busy));
        return warming.stream()
                .filter(entry -> !entry.isWarming())
                .map(HostedEntry::replica)
                .toList();
    }

    /** 0 in a JVM that has no compiler, or does not time it. */
    private static long compiledNanos() {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        return compiler != null && compiler.isCompilationTimeMonitoringSupported()
                ? compiler.getTotalCompilationTime() * 1_000_000
                : 0;
    }
}
