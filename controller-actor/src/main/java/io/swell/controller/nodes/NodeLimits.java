package io.swell.controller.nodes;

import io.swell.shared.id.DeploymentId;
import java.util.OptionalInt;

/** The limits that a deployment's diagnosis puts on its nodes. */
public interface NodeLimits {

    /** The replicas beyond which a bottleneck behind the handler makes nodes useless; empty without one. */
    OptionalInt usefulReplicas(DeploymentId deployment);

    /** The nodes that the database's connections allow. */
    int mostNodes(DeploymentId deployment);
}
