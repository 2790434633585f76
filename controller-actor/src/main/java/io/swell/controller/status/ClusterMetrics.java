package io.swell.controller.status;

import akka.actor.typed.ActorRef;
import io.swell.controller.decision.DecisionReason;
import io.swell.controller.decision.QueueLimits;
import io.swell.controller.load.ProcessView;
import io.swell.controller.load.bottleneck.Bottleneck;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.ServerStatus.VerdictTotals;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * The controller's numbers of the whole cluster, for metrics. Cheaper than a status, and without words.
 *
 * @param lagMicros how long the last message waited for the controller
 * @param nodes plans them on the caller's thread, which must not be the controller's
 * @param decisions changes of a target so far in this term
 * @param pools empty if none is configured; otherwise they say how many nodes are wanted
 */
public record ClusterMetrics(
        Term term,
        long lagMicros,
        Supplier<NodeDemand> nodes,
        List<OfDeployment> deployments,
        List<ProcessView> processes,
        Map<Cause, Long> decisions,
        Optional<NodesStatus> pools) {

    /** Plans the nodes on this thread, and keeps the result. */
    public ClusterMetrics planned() {
        NodeDemand demand = nodes.get();
        return new ClusterMetrics(term, lagMicros, () -> demand, deployments, processes, decisions, pools);
    }

    /** Asks for them. Only the controller's own process may. */
    public record GetMetrics(ActorRef<ClusterMetrics> replyTo) implements ControllerCommand.Local {}

    /**
     * One deployment, now.
     *
     * @param waiting requests that wait for a replica
     * @param running requests that a replica has
     * @param wanted replicas that its policy wants, before delays, bounds and budgets
     * @param target replicas that the controller starts or drains towards
     * @param pending replicas that fit on no host
     * @param isHealthy false if its replicas cannot start, or its policy cannot be used
     * @param isDegraded whether it runs, but is in trouble
     * @param isSuspected whether it may be what crashes nodes, or what leaks on one
     * @param promised share of its requests that may be late; empty without a promise
     * @param queue of a worker or scale target
     * @param bottleneck what keeps more replicas from helping
     * @param slots requests that each replica takes
     * @param cpu processors that its replicas use
     * @param verdict of a server for which Swell has advised
     */
    public record OfDeployment(
            DeploymentId deployment,
            int waiting,
            int running,
            int wanted,
            int target,
            int pending,
            boolean isHealthy,
            boolean isDegraded,
            boolean isSuspected,
            OptionalDouble promised,
            QueueLimits queue,
            Optional<Bottleneck> bottleneck,
            int slots,
            double cpu,
            Optional<VerdictTotals> verdict) {}

    /** Why a target changed, and in which direction. */
    public record Cause(DecisionReason reason, boolean isUp) {}
}
