package io.swell.controller.cycle;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.List;

/**
 * What a {@link ControlCycle} asks of the world around it, in the order of a cycle. A cluster sends messages, and a simulation changes its model.
 * Commands may get lost, since later cycles repeat them. A model may ignore the effects that have a default.
 */
public interface Effects {

    /** A deployment of routers may need another number of its actors, though its target stays. */
    default void needChanged(DeploymentId deployment) {}

    /** The cycle has made its decisions, and these targets have changed; often none. Their commands follow. */
    default void decided(List<Autoscaler.Change> changes) {}

    /** Callers may now send so many concurrent calls to each replica of the deployment, or keep another number of its actors busy. */
    default void resized(DeploymentId deployment, int slots) {}

    /** A command for a host that still reports another number of slots. */
    default void setSlots(ProcessId host, DeploymentId deployment, int slots) {}

    /** A command for a host that lets another number of long jobs share a core. */
    default void setJobsPerCore(ProcessId host, DeploymentId deployment, int most) {}

    /** A command for a pool's provider or node. Each {@link NodeCommand.Call} must be answered. */
    void node(NodeCommand command);

    /** A provider reports that this member has ended, so the cluster need not wait for it. */
    default void nodeEnded(ProcessId process) {}

    /** A command for a host. */
    void replica(ReplicaOperation operation);

    /** A host should report how many requests its replicas run. */
    default void ask(Question question) {}

    /** Callers may need to learn of other replicas, or of another health. */
    default void routesChanged(DeploymentId deployment) {}
}
