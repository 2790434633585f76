package io.swell.controller.load.chain;

import io.swell.shared.id.DeploymentId;

/** The deployment at the end of a chain of waits. */
public record Link(DeploymentId deployment, Limit limit) {

    /** What keeps a deployment from serving more. */
    public enum Limit {
        /** It may get further replicas. */
        NONE,
        /** Its further replicas do not run yet. */
        STARTING,
        MAX_REPLICAS,
        BUDGET,
        /** An operator has paused the scaling, set the replicas, or set {@code recommend-only}. */
        OPERATOR,
        /** It holds its actors, so that none misses a broadcast. */
        BROADCASTS,

        /** More replicas have failed to help. */
        BOTTLENECK,
        /** It answers nothing. */
        STALLED;

        /** Whether it holds until someone acts, or the load falls. */
        public boolean isLasting() {
            return this != NONE && this != STARTING && this != STALLED;
        }
    }
}
