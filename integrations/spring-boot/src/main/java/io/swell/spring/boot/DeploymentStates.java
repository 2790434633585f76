package io.swell.spring.boot;

import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The state of the application's deployments in the whole cluster, as the controller has last reported it. Thread-safe. */
final class DeploymentStates {

    /** Not one of Actuator's own statuses, so it does not change the overall health: all nodes would leave the load balancer together. */
    private static final String DEGRADED = "DEGRADED";

    /** Probes of all nodes may ask, so a node asks the controller at most this often. */
    private static final Duration REFRESH = Duration.ofSeconds(5);

    /** Less than the second that Kubernetes gives a probe. */
    private static final long WAIT_MILLIS = 500;

    private final Swell swell;
    private final List<String> names;
    private volatile Optional<ClusterStatus> latest = Optional.empty();
    private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);
    private long askedNanos = System.nanoTime() - REFRESH.toNanos();

    DeploymentStates(Swell swell, List<String> names) {
        this.swell = swell;
        this.names = names;
    }

    private synchronized CompletableFuture<?> refresh() {
        if (asked.isDone() && System.nanoTime() - askedNanos >= REFRESH.toNanos()) {
            askedNanos = System.nanoTime();
            asked = swell.status(REFRESH)
                    .handle((status, failure) -> latest = Optional.ofNullable(status))
                    .toCompletableFuture();
        }
        return asked;
    }

    /** Whether a replica runs on some node. It does not block, so the answer may be old. */
    boolean isRunning(String deployment) {
        var _ = refresh();
        return find(deployment).filter(status -> status.running() > 0).isPresent();
    }

    private Optional<DeploymentStatus> find(String deployment) {
        return latest.stream()
                .flatMap(cluster -> cluster.deployments().stream())
                .filter(status -> status.deployment().name().equals(deployment))
                .findAny();
    }

    ActuatorHealth.Report health() {
        if (names.isEmpty()) {
            return new ActuatorHealth.Report("UP", Map.of());
        }
        refresh()
                .copy()
                .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        if (latest.isEmpty()) {
            return new ActuatorHealth.Report("UNKNOWN", Map.of("reason", "the controller has not answered"));
        }
        Map<String, String> details = new TreeMap<>();
        boolean allWork = true;
        for (String name : names) {
            Optional<DeploymentStatus> status = find(name);
            if (status.isPresent() && status.get().health() == Availability.UNKNOWN) {
                return new ActuatorHealth.Report(
                        "UNKNOWN", Map.of("reason", status.get().detail()));
            }
            details.put(name, status.map(DeploymentStates::describe).orElse("the controller does not know it"));
            allWork &= status.filter(DeploymentStates::works).isPresent();
        }
        return new ActuatorHealth.Report(allWork ? "UP" : DEGRADED, details);
    }

    private static boolean works(DeploymentStatus status) {
        return status.health() == Availability.DEPLOYED
                && !status.degraded()
                && (status.pending() == 0 || status.running() > 0);
    }

    private static String describe(DeploymentStatus status) {
        return status.server()
                        .map(server -> server.nodes() + (server.nodes() == 1 ? " node serves" : " nodes serve"))
                        .orElse(status.running() + " of " + status.target() + " replicas run")
                + (status.pending() == 0 ? "" : "; no node has capacity for " + status.pending())
                + (status.detail().isEmpty() ? "" : "; " + status.detail());
    }
}
