package io.swell.testsupport;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse.Share;

/** What deployments use of a host, for tests. */
public final class Shares {

    private Shares() {}

    public static Share withoutCalls(
            DeploymentId deployment, int replicas, double cpu, boolean starved, int slotLimit) {
        return RecordBuilder.of(Share.class)
                .with("deployment", deployment)
                .with("replicas", replicas)
                .with("cpu", cpu)
                .with("starved", starved)
                .with("slotLimit", slotLimit)
                .build();
    }
}
