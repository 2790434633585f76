package io.swell.controller.decision;

import java.util.Locale;

/** Names the rule that determined a decision's target. */
public enum DecisionReason {
    /** The target becomes what is wanted: nothing is against it, or its delay is over. */
    AS_WANTED,
    /** The target is what is wanted. */
    ENOUGH,
    /** More replicas are wanted, but not for long enough yet. */
    WAITS_FOR_UPSCALE_DELAY,
    /** Fewer replicas are wanted, but not for long enough yet. */
    WAITS_FOR_DOWNSCALE_DELAY,
    /** More replicas are wanted than the maximum. */
    AT_MAXIMUM,
    /** Fewer replicas are wanted than the minimum. */
    AT_MINIMUM,
    /** The target was not between the bounds, which hold without a delay. */
    OUT_OF_BOUNDS,
    /** There are requests and no replica: one is started without a delay. */
    COLD_START,
    /** No replica runs, and there is no request; or the policy wants replicas, which are started without a delay. */
    NOTHING_RUNS,
    /** The backlog of a worker or scale target cannot be read. */
    BACKLOG_UNKNOWN,
    /** No replica runs, and the application has stopped the listener in every process. */
    LISTENER_STOPPED,
    /** Another number is wanted, but the last change is too recent. */
    WAITS_BETWEEN_CHANGES,
    /** No process reports. */
    NO_REPORTS,
    /** Fewer replicas are wanted, but not every process has reported for a whole look-back period. */
    NOT_WATCHED_YET,
    /** Fewer replicas are wanted, but the controller is late with reports that have arrived. */
    CONTROLLER_LAGGING,
    /** Fewer replicas are wanted, but most processes do not report. */
    BELOW_HALF_COVERAGE,
    /** Fewer replicas are wanted, but a process that cannot be reached has requests. */
    UNREACHABLE_PROCESS,
    /** The load of processes that do not report could change the direction. */
    MISSING_COULD_CHANGE_IT,
    /** The policy threw an exception. */
    POLICY_FAILED,
    /** The policy took too long, or is not asked because it did before. */
    POLICY_OVERRAN,
    /** The policy's answer is not a number of replicas. */
    POLICY_ANSWER_INVALID,
    /** Data has been missing for too long: the deployment has at least the replicas configured for that. */
    FALLBACK,
    /** Nothing is answered, or the requests of such a time are still leaving. */
    STALLED,
    /** Requests are stuck for a reason that the load does not show, so a further replica is tried. */
    TRIES_ONE_MORE,
    /** Fewer nodes are wanted, but it is not known how much CPU each can count on. */
    SIZE_UNKNOWN,
    /** Replicas are taken away to see whether the answers stay. */
    TRIES_FEWER,
    /** More replicas are wanted, but they have brought no more answers. */
    AT_BOTTLENECK,
    /** Replicas are added to see whether the bottleneck is still there. */
    TRIES_MORE,
    /** An operator paused scaling. */
    PAUSED,
    /** An operator set the number of replicas. */
    SCALED_BY_HAND,
    /** The deployment only recommends. */
    RECOMMENDS_ONLY,
    /** A budget has not enough room. */
    CUT_BY_BUDGET,
    /** A budget has not even room for all minimums. */
    MINIMUMS_BEYOND_BUDGET,
    /** A budget has room again. */
    BUDGET_HAS_ROOM,
    /** More nodes of a server would open more than {@code max-connections}. */
    AT_MAX_CONNECTIONS,
    /** A backlog wants more replicas, but its jobs mostly wait for another deployment. */
    WAITS_FOR_CALLEE,
    /** Actors are stuck or suspect, or have lately been, so further replicas run in their place. */
    SUBSTITUTES,

    /** One actor would do, but a second one runs on another node, in case the first node is lost. */
    SECOND_NODE,
    /** Fewer actors would do, but each node keeps the size of the pool that they replace. */
    POOL_SIZE,
    /** Fewer actors would do, but stopping the others would free nothing. */
    IDLE_ACTORS_STAY;

    /** Whether the target has idle actors, beyond that of the decision which it overrides. */
    boolean keepsIdleActors() {
        return this == SECOND_NODE || this == POOL_SIZE || this == IDLE_ACTORS_STAY;
    }

    /** Whether the target stays, however high the load is. */
    boolean freezesTarget() {
        return switch (this) {
            case PAUSED, NO_REPORTS, MISSING_COULD_CHANGE_IT, POLICY_FAILED, POLICY_OVERRAN, POLICY_ANSWER_INVALID ->
                true;
            default -> false;
        };
    }

    /** Whether the target is kept only since reports are missing or late. */
    boolean waitsForReports() {
        return switch (this) {
            case NO_REPORTS, CONTROLLER_LAGGING, BELOW_HALF_COVERAGE, UNREACHABLE_PROCESS, MISSING_COULD_CHANGE_IT ->
                true;
            default -> false;
        };
    }

    /** Its name in the status and in metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
