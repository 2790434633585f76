package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.BudgetConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The deployments' configurations, in the forms that placement, hosts and handles need. */
public final class DeployedSpecs {

    private final Map<DeploymentId, DeploymentConfig> configs = new HashMap<>();
    private final Map<DeploymentId, AppliedStatus> applied = new HashMap<>();
    private final Map<DeploymentId, DeploymentConfig> tried = new HashMap<>();
    private final List<BudgetConfig> budgets;
    private final Map<ReplicaTemplate, ReplicaTemplate> templates = new HashMap<>();
    private final Map<RoutingLimits, RoutingLimits> limits = new HashMap<>();
    private List<DeploymentId> inOrder;

    /** @param applied status of the configurations that operators applied */
    public DeployedSpecs(
            Collection<DeploymentConfig> deployments,
            List<BudgetConfig> budgets,
            Map<DeploymentId, AppliedStatus> applied) {
        this.budgets = budgets;
        this.applied.putAll(applied);
        deployments.forEach(config -> configs.put(config.id(), config));
        this.inOrder = configs.keySet().stream().sorted().toList();
    }

    /** A deployment is new, or has another configuration. */
    public void put(DeploymentConfig config, AppliedStatus status) {
        boolean isNew = configs.put(config.id(), config) == null;
        applied.put(config.id(), status);
        tried.remove(config.id());
        if (isNew) {
            List<DeploymentId> more = new ArrayList<>(inOrder);
            more.add(-Collections.binarySearch(more, config.id()) - 1, config.id());
            inOrder = Collections.unmodifiableList(more);
        } else {
            forgetShared();
        }
    }

    public void remove(DeploymentId deployment) {
        if (configs.remove(deployment) != null) {
            List<DeploymentId> fewer = new ArrayList<>(inOrder);
            fewer.remove(Collections.binarySearch(fewer, deployment));
            inOrder = Collections.unmodifiableList(fewer);
        }
        applied.remove(deployment);
        tried.remove(deployment);
        forgetShared();
    }

    /** Values that no deployment uses any more would otherwise pile up. */
    private void forgetShared() {
        templates.clear();
        limits.clear();
    }

    /** An applied configuration is on trial, and does not count yet; null if there is none that can be read. */
    public void tryOut(DeploymentId deployment, AppliedStatus status, @Nullable DeploymentConfig config) {
        applied.put(deployment, status);
        if (config == null) {
            tried.remove(deployment);
        } else {
            tried.put(deployment, config);
        }
    }

    /** The configuration for a replica of that version: the one on trial, or else the present one; null for neither. */
    public @Nullable DeploymentConfig config(DeploymentId deployment, String version) {
        DeploymentConfig canary = tried.get(deployment);
        return canary != null && version(canary).equals(version) ? canary : configs.get(deployment);
    }

    /** Status of the configuration that an operator applied; empty if it comes from a file. */
    public Optional<AppliedStatus> applied(DeploymentId deployment) {
        return Optional.ofNullable(applied.get(deployment));
    }

    public Collection<DeploymentConfig> all() {
        return configs.values();
    }

    public List<BudgetConfig> budgets() {
        return budgets;
    }

    /** In order of name. Another list after each addition and removal. */
    public List<DeploymentId> inOrder() {
        return inOrder;
    }

    public Set<DeploymentId> ids() {
        return configs.keySet();
    }

    @Nullable
    public DeploymentConfig config(DeploymentId deployment) {
        return configs.get(deployment);
    }

    /** The same object for all deployments with equal replicas, since most of ten thousand are equal. */
    public ReplicaTemplate template(DeploymentConfig config) {
        return templates.computeIfAbsent(
                new ReplicaTemplate(
                        version(config),
                        config.resources(),
                        config.gracefulShutdownTimeout(),
                        version(config, ""),
                        config.dedicatedNodes(),
                        !config.handler().isBlank()),
                first -> first);
    }

    public static ReplicaSpec spec(DeploymentConfig config) {
        return new ReplicaSpec(
                version(config),
                config.handler(),
                config.handlerConfig(),
                config.maxOngoingRequests(),
                config.gracefulShutdownTimeout(),
                config.abandonedRequestTimeout().map(Duration::toMillis).orElse(0L),
                config.resources().amounts().getOrDefault("cpu", 0.0),
                Packing.memory(config.resources()) > 0,
                batch(config),
                config.hasDefaultSlots());
    }

    /** The same object for all deployments with equal limits. */
    public RoutingLimits limits(DeploymentConfig config, int measured) {
        int slots = config.isServer() ? ServerDeployments.limitOf(config) : measured;
        return limits.computeIfAbsent(
                new RoutingLimits(
                        slots, config.maxQueuedRequests(), config.autoscaling().sloWait(), config.routing()),
                first -> first);
    }

    /**
     * Equal for equal code and configuration of a replica. The number of replicas and {@code abandoned-request-timeout}
     * are not part of it: running replicas need not be replaced when they change.
     */
    private static String version(DeploymentConfig config) {
        return version(config, config.handlerConfig());
    }

    /** Empty for the default, so that a version keeps the hash under which suspicions of crashes are stored. */
    private static Optional<BatchConfig> batch(DeploymentConfig config) {
        return Optional.of(config.routing().batch()).filter(it -> !it.equals(BatchConfig.DEFAULT));
    }

    private static String version(DeploymentConfig config, String handlerConfig) {
        String identity = String.join(
                "\n",
                config.handler(),
                handlerConfig,
                (config.measuresSlots() ? "auto " : "") + config.maxOngoingRequests(),
                new java.util.TreeMap<>(config.resources().amounts()).toString(),
                config.gracefulShutdownTimeout()
                        + batch(config)
                                .map(it -> "\n" + it.maxSize().orElse(0) + " " + it.maxWait())
                                .orElse("")
                        + (config.dedicatedNodes() ? "\ndedicated" : ""));
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
