package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.WarmUp;
import io.swell.shared.protocol.HostCommand.StartReplica;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The {@link WarmUp} of each deployment on a host. It outlasts replicas and configurations, as compiled code does. One thread only. */
final class WarmUps {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    private record Code(DeploymentId deployment, String handler) {}

    private final Map<Code, WarmUp> byCode = new HashMap<>();
    private final ReplicaInventory inventory;
    private final Duration limit;

    WarmUps(ReplicaInventory inventory, Duration limit) {
        this.inventory = inventory;
        this.limit = limit;
    }

    WarmUp of(StartReplica order) {
        return byCode.computeIfAbsent(
                new Code(order.replica().deployment(), order.spec().handler()),
                first -> new WarmUp(Duration.of(order.usualCallMicros(), ChronoUnit.MICROS), limit));
    }

    /** Whether {@link #check} is still needed. */
    boolean areUnderWay() {
        return inventory.all().stream().anyMatch(HostedEntry::isWarming);
    }

    /** Measures, and returns the replicas that have become warm. */
    List<ReplicaId> check() {
        WarmUp.Reading now = new WarmUp.Reading(System.nanoTime(), compiledNanos());
        List<HostedEntry> warming = inventory.all().stream()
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
