package io.swell.controller.autoscaling.metric;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.MetricSum;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Metrics that user code in replicas recorded, from the latest messages of all hosts. Totals are computed when a policy
 * asks for them. Hosts send them apart from their reports, which would otherwise repeat them all the time.
 */
@InternalApi
public final class CustomMetrics {

    private final Map<ProcessId, HostShare> hosts = new HashMap<>();
    private final Map<DeploymentId, DeploymentMetrics> deployments = new HashMap<>();
    private final Consumer<DeploymentId> changed;

    /** @param changed called with each deployment whose metrics change */
    public CustomMetrics(Consumer<DeploymentId> changed) {
        this.changed = changed;
    }

    /** Takes in a message of a member of the cluster. A message that is older than an earlier one has no effect. */
    public void record(HostMetrics message) {
        ProcessId host = message.process();
        HostShare share = hosts.computeIfAbsent(host, first -> new HostShare());
        if (!share.accepts(message)) {
            return;
        }
        for (MetricSum sum : message.metrics()) {
            share.hold(new HostShare.Key(sum.deployment(), sum.name()));
            if (metrics(sum.deployment()).put(host, sum)) {
                changed.accept(sum.deployment());
            }
        }
        share.takeEnded(message.parts()).forEach(ended -> end(host, ended));
    }

    /** The host has left the cluster, and its replicas with it. */
    public void remove(ProcessId host) {
        HostShare share = hosts.remove(host);
        if (share != null) {
            share.held().forEach(metric -> end(host, metric));
        }
    }

    private void end(ProcessId host, HostShare.Key metric) {
        metrics(metric.deployment()).remove(host, metric.name());
        changed.accept(metric.deployment());
    }

    /** The deployment's metrics; they stay up to date. */
    public RecordedMetrics of(DeploymentId deployment) {
        return metrics(deployment);
    }

    private DeploymentMetrics metrics(DeploymentId deployment) {
        return deployments.computeIfAbsent(deployment, first -> new DeploymentMetrics());
    }
}
