package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.hosts.Phase;
import io.swell.controller.nodes.machines.Pool;
import io.swell.controller.nodes.machines.ProviderText;
import io.swell.controller.nodes.machines.RetireReason;
import io.swell.controller.nodes.machines.Retirements;
import io.swell.controller.nodes.machines.Roll;
import io.swell.controller.nodes.machines.StayReason;
import io.swell.controller.nodes.machines.StayReason.Cause;
import io.swell.controller.nodes.machines.Strangers;
import io.swell.controller.nodes.machines.TrackedMachine;
import java.util.Optional;

/** Puts the planner's reasons into words, for the status and for operators' commands. */
final class ReasonText {

    private ReasonText() {}

    static String of(RetireReason reason) {
        return switch (reason) {
            case DRAINED, SICK, OUTDATED -> reason.code();
            case ABOVE_MAX -> "above max-nodes";
            case DEARER -> "costs more than an alternative";
        };
    }

    static String of(StayReason reason) {
        Object subject = reason.subject();
        return switch (reason.cause()) {
            case MAY_RUN_CONTROLLER -> "it may run the controller";
            case UNLISTED -> "the provider does not list it";
            case SHARED_ID -> "another member has the same id";
            case MAY_BE_STRANGER -> "it may be a member that cannot be matched to a machine";
            case MIN_NODES -> "min-nodes is " + subject;
            case PROVIDERS_MINIMUM -> "the provider's minimum is " + subject;
            case READS_BACKLOG -> "no process outside the pools reads the backlog of " + subject;
            case LAST_WAY_IN -> "callers enter through this pool, and need a node to call";
            case REDUNDANCY -> "the min-replicas of " + subject + " must not all run on one node";
            case FOR_REPLICAS -> "needed for replicas of " + subject;
            case FOR_ATTEMPTS -> "needed for further attempts to start replicas of " + subject;
            case FOR_SPARE -> "needed for spare capacity";
            case FOR_MINIMUM -> "needed for the pool's minimum";
            case FOR_RELOCATION -> "needed for the replicas of a node that goes";
            case FOR_EXCHANGE -> "needed for the replicas of a more expensive node";
            case REOPENED -> "needed for replicas that fit on no other node";
            case MOVES_ARE_OFF -> "it has replicas, and move-replicas is false";
            case UNSETTLED_REPLICAS -> "replicas of " + subject + " are being replaced, or fail to start";
            case PINNED_ACTORS ->
                "actors of " + subject
                        + " have had a broadcast or a hash key, or take messages that cannot leave the node";
            case NO_RESOURCES -> subject + " declares no resources, so it is unknown where else it fits";
            case NO_ROOM -> "a replica of " + subject + " fits on no other node";
            case NO_ROOM_IN_ZONE ->
                "a replica of " + subject + " fits on no other node that keeps it spread over zones";
            case ONLY_BESIDE_OWN ->
                "a replica of " + subject + " fits only on the node that has all its other replicas";
            case ONLY_SCARCE_ROOM ->
                "a replica of " + subject + " fits only on nodes with resources that it does not need";
            case NO_CPU -> "the other nodes lack the CPU that its replicas really use";
            case AWAITS_PERMIT -> "waits for its turn";
            case AWAITS_ROLLOUT -> "waits for " + subject;
            case AWAITS_REPLACEMENT -> "waits for its replacement";
            case NO_NEW_NODE -> "its replicas fit on no other node, and no node can be requested for them now";
            case AT_MAXIMUM -> "its replacement needs one node more, but " + subject;
            case AT_MAXIMUM_FOR_NOW -> "its replacement is requested when another node has gone; " + subject;
        };
    }

    static String of(HoldReason hold) {
        return switch (hold) {
            case CLUSTER_ENDS -> "the cluster ends";
            case MEMBER_UNREPORTED -> "a member has not reported its replicas";
            case NODE_UNREACHABLE -> "the replicas of an unreachable node may need capacity";
            case SERVER_UNDECLARED -> "a node serves a server that the controller's configuration lacks";
            case LOAD_UNWATCHED -> "the controller has not watched the load for a look-back period";
        };
    }

    static String of(Strangers.Stranger stranger) {
        String member = "the member " + stranger.host().process().address();
        String pool = stranger.host().node().pool();
        String id = ProviderText.shortened(stranger.host().node().id());
        return switch (stranger.mismatch()) {
            case NO_POOL -> member + " names no pool";
            case UNKNOWN_POOL ->
                member + " names the pool " + ProviderText.shortened(pool) + ", which is not configured";
            case UNLISTED -> member + " has the id " + id + ", which the provider of " + pool + " does not list";
            case FOREIGN -> member + " with the id " + id + " runs on no machine of " + pool;
            case SHARED_ID -> member + " has the id " + id + ", as another member has";
        };
    }

    /** For a sentence about a listed machine instead of a member. */
    static String ofMachine(StayReason reason) {
        return reason.cause() == Cause.SHARED_ID ? "two members have its id" : of(reason);
    }

    /** What the pool's roll waits for. */
    static String ofRoll(Pool pool) {
        Roll roll = pool.retirements.roll;
        for (HostState host : pool.retirements.inOrder()) {
            StayReason wait = requireNonNull(pool.retirements.of(host)).whyStays();
            if (roll.isOutdated(host.node().id())
                    && host.phase() == Phase.OPEN
                    && wait.cause() != Cause.AWAITS_PERMIT) {
                return "node " + host.node().id() + ": " + of(wait);
            }
        }
        if (pool.moving() > 0) {
            return "replicas are being replaced";
        }
        boolean finishes = false;
        for (TrackedMachine machine : pool.machines.all()) {
            Optional<StayReason> obstacle = Retirements.whyCannotRetire(machine);
            if (roll.isOutdated(machine.id()) && obstacle.isPresent()) {
                return "node " + machine.id() + " must be replaced manually: " + ofMachine(obstacle.get());
            }
            finishes |= roll.isOutdated(machine.id()) && !machine.isUnwanted() && machine.host() != null;
        }
        return finishes ? "requests and jobs finish on old nodes" : "";
    }
}
