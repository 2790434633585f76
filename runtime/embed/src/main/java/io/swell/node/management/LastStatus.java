package io.swell.node.management;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Caches the controller's latest status, so that the endpoint can show it during a fail-over. */
final class LastStatus {

    private static final int MOST_SINGLE = 256;

    private final LongSupplier nanoTime;
    private final Map<DeploymentId, Heard<DeploymentStatus>> single = new LinkedHashMap<>();
    private @Nullable Heard<List<DeploymentStatus>> all;
    private boolean isSilent;

    private record Heard<T>(T value, long nanos) {}

    /** An earlier answer. */
    record Known<T>(T value, Duration age) {}

    LastStatus(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void heard(List<DeploymentStatus> deployments) {
        isSilent = false;
        all = new Heard<>(deployments, nanoTime.getAsLong());
    }

    /** @param status empty if there is no such deployment */
    synchronized void heard(DeploymentId deployment, Optional<DeploymentStatus> status) {
        isSilent = false;
        single.remove(deployment);
        status.ifPresentOrElse(
                it -> single.put(deployment, new Heard<>(it, nanoTime.getAsLong())), () -> removeFromList(deployment));
        if (single.size() > MOST_SINGLE) {
            single.remove(single.keySet().iterator().next());
        }
    }

    /** The latest list may be older than the removal. */
    private void removeFromList(DeploymentId removed) {
        @Nullable Heard<List<DeploymentStatus>> list = all;
        if (list != null) {
            List<DeploymentStatus> others = list.value().stream()
                    .filter(status -> !status.deployment().equals(removed))
                    .toList();
            all = new Heard<>(others, list.nanos());
        }
    }

    synchronized void heardNothing() {
        isSilent = true;
    }

    /** Whether the controller did not answer the last question. */
    synchronized boolean isSilent() {
        return isSilent;
    }

    synchronized Optional<Known<List<DeploymentStatus>>> all() {
        return Optional.ofNullable(all).map(this::known);
    }

    /** The newer one of the two answers that may contain the deployment. */
    synchronized Optional<Known<DeploymentStatus>> of(DeploymentId deployment) {
        @Nullable Heard<DeploymentStatus> own = single.get(deployment);
        @Nullable Heard<List<DeploymentStatus>> list = all;
        if (list != null && (own == null || list.nanos() - own.nanos() > 0)) {
            return list.value().stream()
                    .filter(status -> status.deployment().equals(deployment))
                    .findFirst()
                    .map(status -> known(new Heard<>(status, list.nanos())));
        }
        return Optional.ofNullable(own).map(this::known);
    }

    private <T> Known<T> known(Heard<T> heard) {
        return new Known<>(heard.value(), Duration.ofNanos(nanoTime.getAsLong() - heard.nanos()));
    }
}
