package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Code;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;

/**
 * The settings from which each replica of a deployment is started.
 *
 * @param version equal for equal code and configuration; a replica of another version is out of date
 * @param resources of its host that each replica uses, until the host no longer reports it
 * @param gracefulShutdownTimeout how long a draining replica may take to finish its requests
 * @param code equal for versions that differ only in their {@code handler-config}
 * @param isDedicated whether its replicas share no node with other deployments
 * @param namesClass whether its handler is a class; if not, a host must have registered one
 */
public record ReplicaTemplate(
        String version,
        ResourceAmounts resources,
        Duration gracefulShutdownTimeout,
        String code,
        boolean isDedicated,
        boolean namesClass) {

    public ReplicaTemplate {
        if (version.isBlank()) {
            throw new IllegalArgumentException("version must not be blank, was: '" + version + "'");
        }
        if (gracefulShutdownTimeout.isNegative()) {
            throw new IllegalArgumentException(
                    "graceful-shutdown-timeout must not be negative, was: " + gracefulShutdownTimeout);
        }
    }

    /** A template that names a class. */
    public ReplicaTemplate(
            String version,
            ResourceAmounts resources,
            Duration gracefulShutdownTimeout,
            String code,
            boolean isDedicated) {
        this(version, resources, gracefulShutdownTimeout, code, isDedicated, true);
    }

    /** What a node needs for such a replica of that deployment. */
    public Code codeOf(DeploymentId deployment) {
        return new Code(version, namesClass ? null : deployment);
    }
}
