package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.OfferBacklog;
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
 */
public record BacklogOffer(
        DeploymentId deployment,
        boolean scaleTarget,
        boolean leaving,
        Optional<BacklogReading> reading,
        WorkerHealth replicas,
        Optional<ListenerState> listener) {

    /** From a node of version 0.6. */
    public static BacklogOffer of(OfferBacklog message) {
        return new BacklogOffer(
                message.deployment(),
                message.scaleTarget(),
                message.leaving(),
                Optional.of(message.reading()).filter(it -> !it.equals(BacklogReading.NONE)),
                message.replicas().orElse(WorkerHealth.NONE),
                message.listener());
    }

    /** For a controller of version 0.6. */
    public OfferBacklog asMessage(ActorRef<BacklogCommand> replyTo) {
        return new OfferBacklog(
                deployment,
                scaleTarget,
                leaving,
                reading.orElse(BacklogReading.NONE),
                Optional.of(replicas),
                listener,
                replyTo);
    }

    /** The process no longer knows anything of this deployment. */
    public BacklogOffer withdrawn() {
        return new BacklogOffer(deployment, scaleTarget, true, Optional.empty(), WorkerHealth.NONE, Optional.empty());
    }
}
