package io.swell.node.page;

import io.swell.node.management.ControllerClient;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configurations of deployments: those that this process has read, and applied ones, which are requested from the
 * controller once for each version.
 */
final class Configurations {

    /**
     * Most requests at a time: after a restart of this node there may be thousands of applied configurations, and no
     * request waits for them.
     */
    private static final int MOST_AT_ONCE = 20;

    private record Applied(long version, DeploymentConfig config) {}

    private final ControllerClient controller;
    private final Map<DeploymentId, DeploymentConfig> read;
    private final Map<DeploymentId, Applied> applied = new ConcurrentHashMap<>();

    /** @param read configurations in this process's own files */
    Configurations(ControllerClient controller, Map<DeploymentId, DeploymentConfig> read) {
        this.controller = controller;
        this.read = read;
    }

    /** The latest known configuration; null for a new deployment. */
    @Nullable
    DeploymentConfig known(DeploymentId deployment) {
        @Nullable Applied latest = applied.get(deployment);
        return latest == null ? read.get(deployment) : latest.config();
    }

    /** The present configuration; the latest known one if the controller does not answer. */
    CompletionStage<Optional<DeploymentConfig>> present(DeploymentStatus status) {
        DeploymentId id = status.deployment();
        if (isKnown(status)) {
            return CompletableFuture.completedFuture(Optional.ofNullable(known(id)));
        }
        long version = status.applied().map(AppliedStatus::version).orElse(0L);
        return controller
                .configuration(id)
                .thenApply(found -> {
                    found.ifPresent(config -> applied.put(id, new Applied(version, config)));
                    return found;
                })
                .exceptionally(failure -> Optional.ofNullable(known(id)));
    }

    /**
     * Asks for configurations that are new, without waiting, and forgets those of removed deployments.
     *
     * @param deployments all there are
     */
    void learn(List<DeploymentStatus> deployments) {
        applied.keySet()
                .retainAll(
                        deployments.stream().map(DeploymentStatus::deployment).collect(Collectors.toSet()));
        deployments.stream()
                .filter(status -> !isKnown(status))
                .limit(MOST_AT_ONCE)
                .forEach(this::present);
    }

    private boolean isKnown(DeploymentStatus status) {
        @Nullable Applied latest = applied.get(status.deployment());
        return status.applied()
                .map(now -> latest != null && latest.version() == now.version())
                .orElse(true);
    }
}
