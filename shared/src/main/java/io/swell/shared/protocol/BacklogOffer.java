package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import java.util.Optional;

/**
 * A process can read the backlog of a deployment. The waiting jobs are in its load report.
 *
 * @param scaleTarget whether it has a scale target and not a worker
 * @param leaving whether another process must read the backlog
 * @param reading the latest one, if it is the reader
 * @param replicas of the worker in this process
 * @param listener empty for other workers
 * @param jobs empty in an offer that is withdrawn
 */
@InternalApi
public record BacklogOffer(
        DeploymentId deployment,
        boolean scaleTarget,
        boolean leaving,
        Optional<BacklogReading> reading,
        WorkerHealth replicas,
        Optional<ListenerState> listener,
        Optional<JobTally> jobs) {

    /** The process no longer knows anything of this deployment. */
    public BacklogOffer withdrawn() {
        return new BacklogOffer(
                deployment, scaleTarget, true, Optional.empty(), WorkerHealth.NONE, Optional.empty(), Optional.empty());
    }
}
