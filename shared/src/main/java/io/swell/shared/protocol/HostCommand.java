package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Everything a {@code ReplicaHostActor} accepts. All orders are idempotent: repeating one changes nothing. */
@InternalApi
public sealed interface HostCommand {

    /**
     * A controller introduces itself and requests a report. The host reports to it until a controller of a higher term
     * appears.
     */
    record IntroduceController(Term term, ActorRef<ControllerCommand> controller) implements HostCommand, WireMessage {}

    /**
     * Start a replica.
     *
     * @param measuredSlots the first of {@link SetSlots}; 0 for a fixed {@code max-ongoing-requests}
     * @param usualCallMicros how long the deployment's recent calls took at its replicas; 0 if it had none, and so needs no warm-up
     * @param jobsPerCore the first of {@link SetJobsPerCore}
     */
    record StartReplica(
            Term term,
            ReplicaId replica,
            ReplicaSpec spec,
            int measuredSlots,
            long usualCallMicros,
            @JsonInclude(Include.NON_DEFAULT) int jobsPerCore)
            implements HostCommand, WireMessage {}

    /**
     * The deployment's replicas with {@code max-ongoing-requests = auto} take so many requests from now on. Only for a host that reports
     * another number.
     */
    record SetSlots(Term term, DeploymentId deployment, int slots) implements HostCommand, WireMessage {}

    /**
     * So many long computing jobs of the deployment may share a core from now on; 0 for any number. Only for a host that reports another
     * number.
     */
    record SetJobsPerCore(Term term, DeploymentId deployment, int jobsPerCore) implements HostCommand, WireMessage {}

    /**
     * Finish running requests, and accept no new ones.
     *
     * @param withoutDeadline whether {@code graceful-shutdown-timeout} begins only if the node has to end
     * @param awaitsCalls whether each call may run until its own timeout, and streams and actors for any time. False if the user has
     *     written {@code graceful-shutdown-timeout}, or removed the deployment
     * @param reason in words, for the host's log; may be empty
     */
    record DrainReplica(
            Term term,
            ReplicaId replica,
            boolean withoutDeadline,
            boolean awaitsCalls,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String reason)
            implements HostCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public DrainReplica {}
    }

    /**
     * If the host has no replica, it refuses all starts from now on, for any controller, so that its node can be removed. Only for
     * a host that has named its pool. It is repeated until the node is removed; after {@link #LEASE} without it, the node is ready again.
     *
     * @param staysReady whether the node passes its readiness probe and does its own work for now
     * @param reopens lifts the seal instead
     */
    record SealHost(Term term, boolean staysReady, boolean reopens) implements HostCommand, WireMessage {

        /** Outlasts a usual fail-over of the controller. */
        public static final Duration LEASE = Duration.ofSeconds(30);
    }

    /** Take another {@code handler-config}, and report its version. Only for a replica that is reported as reconfigurable. */
    record ReconfigureReplica(Term term, ReplicaId replica, String version, String handlerConfig)
            implements HostCommand, WireMessage {}

    /** End it now, with its running requests; also removes a replica that failed or has drained. */
    record StopReplica(Term term, ReplicaId replica) implements HostCommand, WireMessage {}

    /**
     * Requests the number of requests in progress of the deployment's replicas, before some of them drain. The host
     * reports all of them, as if they had changed.
     */
    record CountRequests(Term term, DeploymentId deployment) implements HostCommand, WireMessage {}

    /**
     * The controller wants to know whether replicas of these could start here. Answered with
     * {@link ControllerCommand.HandlersChecked}.
     */
    record CheckHandlers(Term term, List<NeededHandler> handlers) implements HostCommand, WireMessage {}

    /**
     * What replicas of a deployment need to find.
     *
     * @param version of the spec that names it
     * @param handler class name of the handler's factory; blank if it is registered in code
     */
    record NeededHandler(DeploymentId deployment, String version, String handler) {}

    /**
     * Acknowledges the host's report of this sequence. {@link HostReport#EVERYTHING} means that the controller has no
     * report and needs an inventory.
     */
    record ReportReceived(Term term, long sequence) implements HostCommand, WireMessage {}

    /**
     * The code and configuration of a replica.
     *
     * @param version equal for equal specs; a replica of another version is out of date
     * @param handler class name of the handler's factory
     * @param handlerConfig HOCON for the factory
     * @param maxOngoingRequests most requests that the replica serves at once
     * @param gracefulShutdownTimeout how long a draining replica may take
     * @param abandonedRequestMillis the replica is replaced if a request runs for so long after its caller has given
     *     up; 0 for never
     * @param cpu processors that the replica declares
     * @param declaresMemory whether {@code resources.memory} says what it needs of the heap
     * @param batch empty for the default
     */
    record ReplicaSpec(
            String version,
            String handler,
            String handlerConfig,
            int maxOngoingRequests,
            Duration gracefulShutdownTimeout,
            long abandonedRequestMillis,
            double cpu,
            @JsonInclude(Include.NON_DEFAULT) boolean declaresMemory,
            @JsonInclude(Include.NON_ABSENT) Optional<BatchConfig> batch,
            @JsonInclude(Include.NON_DEFAULT) boolean hasDefaultSlots) {}

    /** Messages of replicas and of the host itself. They never leave the JVM. */
    non-sealed interface Local extends HostCommand {}
}
