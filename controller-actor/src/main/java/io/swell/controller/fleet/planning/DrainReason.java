package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.DeploymentState;

/** Why a replica that starts or runs must go. */
enum DrainReason {
    DEPLOYMENT_REMOVED,
    /** It is idle or has not started yet, and its node leaves or is closed. */
    NODE_LEAVES,
    MOVED,
    /** It has an older version, or a flaw. */
    OUTDATED,
    /** It is outdated, and its replacement needs its room. */
    FREES_CAPACITY,
    SURPLUS,
    /** The bounds of the deployment leave no room for it. */
    BEYOND_BOUNDS,
    /** It is idle, and another replica needs its room. */
    GIVES_WAY,
    /** The bounds allow no further actor, and a node needs one for messages that cannot leave it. */
    FOR_HOME,

    /** Its host had all replicas, and one has started elsewhere. */
    SPREAD,
    SURPLUS_CANARY;

    String words(DeploymentState deployment) {
        return switch (this) {
            case DEPLOYMENT_REMOVED -> "its deployment was removed";
            case NODE_LEAVES -> "its node leaves";
            case MOVED -> "it was replaced on another node";
            case OUTDATED -> "replaced by version " + deployment.template().version();
            case FREES_CAPACITY -> "frees capacity: " + OUTDATED.words(deployment);
            case SURPLUS -> "the deployment scales down to " + deployment.target();
            case BEYOND_BOUNDS ->
                "an operator, a schedule, a budget or max-replicas allows only "
                        + deployment.idleTerms().most();
            case GIVES_WAY -> "it is idle, and another replica needs its heap or what it has reserved";
            case FOR_HOME ->
                "another node needs an actor for messages that cannot be sent, and no further one is allowed";
            case SPREAD -> "its node had all replicas";
            case SURPLUS_CANARY -> "it is tried with fewer replicas";
        };
    }
}
