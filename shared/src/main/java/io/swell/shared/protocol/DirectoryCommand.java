package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.routes.BroadcastHold;
import io.swell.shared.protocol.routes.LocalPoolLimits;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.RoutesPiece;
import io.swell.shared.protocol.routes.RoutesReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Everything a process's replica directory accepts. */
@InternalApi(except = DirectoryCommand.Availability.class)
public sealed interface DirectoryCommand {

    /**
     * The addresses of replicas of the deployments for which this process has handles. Small, since a new controller
     * sends each process an entry for each replica; {@link RoutesReader} converts it to {@link DeploymentRoutes}.
     *
     * @param version grows by one with every update to this process within a term; a repeated update keeps its version
     * @param complete whether this replaces all routes of the process; otherwise it builds on {@code version - 1}
     * @param parents to which the pieces refer
     */
    record RoutingUpdate(
            Term term, long version, boolean complete, List<ReplicaPlace.Parent> parents, List<RoutesPiece> pieces)
            implements DirectoryCommand, WireMessage {}

    /**
     * Replicas of a configuration on trial, which get a share of the calls. They are in no {@link RoutingUpdate}. Repeated every
     * second, unless the process confirms it in a {@link CanaryReading}. After 15 s with neither a repetition nor an acknowledgement of that
     * reading, all calls go to the other replicas again.
     *
     * @param version of the change on trial
     * @param share of the calls that they get
     * @param replicas all of them; none once the trial is over
     */
    record TryReplicas(Term term, DeploymentId deployment, long version, double share, List<ReplicaAddress> replicas)
            implements DirectoryCommand, WireMessage {

        /** A hash of the command that is equal in all JVMs, which those of records and actor references need not be. */
        public int fingerprint() {
            List<String> names = replicas.stream()
                    .map(each -> each.replica() + " " + each.warming())
                    .toList();
            return Objects.hash(term.number(), version, share, names);
        }
    }

    /**
     * One deployment's part of an update, decoded.
     *
     * @param complete whether {@code added} is the whole list; otherwise {@code added} and {@code removed} are changes
     */
    record DeploymentRoutes(
            DeploymentId deployment,
            Availability availability,
            String detail,
            RoutingLimits limits,
            boolean complete,
            List<ReplicaAddress> added,
            List<ReplicaId> removed) {}

    /**
     * The part of a deployment's configuration that handles need.
     *
     * @param maxOngoingRequests per replica
     * @param maxQueuedRequests per handle; -1 for no limit
     * @param sloWait requests that wait longer count as late
     * @param mostBusyActors that may have messages of routers at a time; 0 for no limit
     * @param atMaximum whether {@code max-replicas} run or the actors are held, so that no message should wait for a further one
     * @param poolSize the actors that start for work that Swell cannot see; 0 if {@code max-replicas} is not written
     * @param hold whether a broadcast may go to the actors
     * @param localPools present if the actors belong to local pools, and so have no routes
     */
    record RoutingLimits(
            int maxOngoingRequests,
            int maxQueuedRequests,
            Optional<Duration> sloWait,
            RoutingConfig routing,
            int mostBusyActors,
            boolean atMaximum,
            int poolSize,
            BroadcastHold hold,
            Optional<LocalPoolLimits> localPools) {

        /** Limits under which all actors may be busy. */
        public RoutingLimits(
                int maxOngoingRequests, int maxQueuedRequests, Optional<Duration> sloWait, RoutingConfig routing) {
            this(
                    maxOngoingRequests,
                    maxQueuedRequests,
                    sloWait,
                    routing,
                    0,
                    false,
                    0,
                    BroadcastHold.NONE,
                    Optional.empty());
        }

        public RoutingLimits withMostBusyActors(int most) {
            return most == mostBusyActors
                    ? this
                    : new RoutingLimits(
                            maxOngoingRequests,
                            maxQueuedRequests,
                            sloWait,
                            routing,
                            most,
                            atMaximum,
                            poolSize,
                            hold,
                            localPools);
        }

        public RoutingLimits withAtMaximum(boolean is) {
            return is == atMaximum
                    ? this
                    : new RoutingLimits(
                            maxOngoingRequests,
                            maxQueuedRequests,
                            sloWait,
                            routing,
                            mostBusyActors,
                            is,
                            poolSize,
                            hold,
                            localPools);
        }

        public RoutingLimits withPoolSize(int size) {
            return size == poolSize
                    ? this
                    : new RoutingLimits(
                            maxOngoingRequests,
                            maxQueuedRequests,
                            sloWait,
                            routing,
                            mostBusyActors,
                            atMaximum,
                            size,
                            hold,
                            localPools);
        }

        public RoutingLimits withHold(BroadcastHold other) {
            return other == hold
                    ? this
                    : new RoutingLimits(
                            maxOngoingRequests,
                            maxQueuedRequests,
                            sloWait,
                            routing,
                            mostBusyActors,
                            atMaximum,
                            poolSize,
                            other,
                            localPools);
        }

        public RoutingLimits withLocalPools(Optional<LocalPoolLimits> allowed) {
            return allowed.equals(localPools)
                    ? this
                    : new RoutingLimits(
                            maxOngoingRequests,
                            maxQueuedRequests,
                            sloWait,
                            routing,
                            mostBusyActors,
                            atMaximum,
                            poolSize,
                            hold,
                            allowed);
        }

        /** Limits with the default routing. */
        public RoutingLimits(int maxOngoingRequests, int maxQueuedRequests, Optional<Duration> sloWait) {
            this(maxOngoingRequests, maxQueuedRequests, sloWait, RoutingConfig.DEFAULT);
        }
    }

    /** A replica, its actor, and whether its code still warms up. */
    record ReplicaAddress(
            ReplicaId replica,
            ActorRef<ReplicaCommand> ref,
            @JsonInclude(Include.NON_DEFAULT) boolean warming) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public ReplicaAddress {}
    }

    /** Whether a request should wait for a replica. */
    enum Availability {
        /** Deployed; replicas run or will run. */
        DEPLOYED,
        /** Deployed, but its replicas cannot start; {@code detail} says why. */
        UNHEALTHY,
        /** No such deployment. */
        UNKNOWN
    }

    /** Messages of handles and of the directory itself. They never leave the JVM. */
    non-sealed interface Local extends DirectoryCommand {}
}
