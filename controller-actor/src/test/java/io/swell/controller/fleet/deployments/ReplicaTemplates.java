package io.swell.controller.fleet.deployments;

import io.swell.shared.config.ResourceAmounts;
import java.time.Duration;

/** {@link ReplicaTemplate}s for tests. */
public final class ReplicaTemplates {

    private ReplicaTemplates() {}

    /** Of a handler class whose code no other version shares, and whose replicas may share their nodes. */
    public static ReplicaTemplate template(
            String version, ResourceAmounts resources, Duration gracefulShutdownTimeout) {
        return new ReplicaTemplate(
                version,
                resources,
                gracefulShutdownTimeout,
                /* code= */ version,
                /* isDedicated= */ false,
                /* namesClass= */ true);
    }
}
