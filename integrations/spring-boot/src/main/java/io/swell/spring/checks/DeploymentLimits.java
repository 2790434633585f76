package io.swell.spring.checks;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.beans.DeploymentBean;
import java.lang.reflect.Method;

/** Describes in one line how much a deployment bean does concurrently, what it reserves, and how it scales. */
final class DeploymentLimits {

    private DeploymentLimits() {}

    static String of(DeploymentBean bean, DeploymentConfig config) {
        AutoscalingConfig scaling = config.autoscaling();
        return "%s is the deployment %s: each replica %s %s %s concurrently (maxOngoingRequests) and reserves %s%s; %s."
                .formatted(
                        bean.source() instanceof Method method
                                ? method.getDeclaringClass().getSimpleName() + "." + method.getName()
                                : bean.type().getSimpleName(),
                        bean.deployment(),
                        bean.isWorker() ? "runs" : "serves",
                        (config.measuresSlots() ? "a measured number of up to " : "") + config.maxOngoingRequests(),
                        (bean.isWorker() ? "job" : "call") + (config.maxOngoingRequests() == 1 ? "" : "s"),
                        NodeCapacity.text(config.resources().amounts()),
                        NodeCapacity.sharesCpu(config) ? ", less cpu while it is quiet" : "",
                        scaling.minReplicas() == scaling.maxReplicas()
                                ? "it has %d %s and does not scale (swell.deployments.%s.autoscaling)"
                                        .formatted(
                                                scaling.minReplicas(),
                                                scaling.minReplicas() == 1 ? "replica" : "replicas",
                                                bean.deployment())
                                : "it scales from %d to %d replicas by the policy %s"
                                        .formatted(scaling.minReplicas(), scaling.maxReplicas(), scaling.policy()));
    }
}
