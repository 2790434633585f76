package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.account.LoadAccount;

/** {@link Facts} for tests. */
public final class SampleFacts {

    private SampleFacts() {}

    /** Of replicas that are no router's actors. */
    public static Facts ofReplicas(
            LoadAccount account,
            double replicaStartSeconds,
            double nodeStartSeconds,
            boolean awaitsNode,
            boolean hasCheapReplicas) {
        return new Facts(
                account, replicaStartSeconds, nodeStartSeconds, awaitsNode, hasCheapReplicas, ActorHosts.UNLIMITED);
    }
}
