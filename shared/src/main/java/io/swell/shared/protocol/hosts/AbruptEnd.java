package io.swell.shared.protocol.hosts;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.List;

/**
 * What a restarted node knows of the process before it, which ended without stopping its replicas.
 *
 * @param evidence that the process crashed; empty if it may as well have been killed
 */
public record AbruptEnd(ProcessId process, String evidence, List<CutOff> replicas) {

    /**
     * A replica that ended with the process.
     *
     * @param ageMillis from the beginning of the replica's start until the node was restarted
     */
    public record CutOff(DeploymentId deployment, String version, boolean starting, long ageMillis) {}
}
