package io.swell.controller.decision;

import io.swell.controller.load.chain.Link.Limit;
import java.util.Locale;

/** Names the rule that determined a decision's target, and says what follows from that for later decisions, nodes and callers. */
public enum DecisionReason {
    /** The target becomes what is wanted: nothing is against it, or its delay is over. */
    AS_WANTED(Course.OPEN, Nodes.FOR_LOAD, Limit.NONE),
    /** The target is what is wanted. */
    ENOUGH(Course.SETTLED, Nodes.FOR_LOAD, Limit.NONE),
    /** More replicas are wanted, but not for long enough yet. */
    WAITS_FOR_UPSCALE_DELAY(Course.DELAYED, Nodes.AHEAD, Limit.NONE),
    /** Fewer replicas are wanted, but not for long enough yet. */
    WAITS_FOR_DOWNSCALE_DELAY(Course.DELAYED, Nodes.AS_DESIRED, Limit.NONE),
    /** More replicas are wanted than the maximum. */
    AT_MAXIMUM(Course.SETTLED, Nodes.FOR_LOAD, Limit.NONE),
    /** Fewer replicas are wanted than the minimum. */
    AT_MINIMUM(Course.SETTLED, Nodes.ALWAYS, Limit.NONE),
    /** The target was not between the bounds, which hold without a delay. */
    OUT_OF_BOUNDS(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** There are requests and no replica: one is started without a delay. */
    COLD_START(Course.SETTLED, Nodes.ALWAYS, Limit.NONE),
    /** No replica runs, and there is no request; or the policy wants replicas, which are started without a delay. */
    NOTHING_RUNS(Course.SETTLED, Nodes.FOR_LOAD, Limit.NONE),
    /** The backlog of a worker or scale target cannot be read. */
    BACKLOG_UNKNOWN(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** No replica runs, and the application has stopped the listener in every process. */
    LISTENER_STOPPED(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** Another number is wanted, but the last change is too recent. */
    WAITS_BETWEEN_CHANGES(Course.OPEN, Nodes.AS_DESIRED, Limit.NONE),
    /** No process reports. */
    NO_REPORTS(Course.FROZEN, Nodes.KEPT, Limit.NONE),
    /** Fewer replicas are wanted, but not every process has reported for a whole look-back period. */
    NOT_WATCHED_YET(Course.OPEN, Nodes.AS_DESIRED, Limit.NONE),
    /** Fewer replicas are wanted, but the controller is late with reports that have arrived. */
    CONTROLLER_LAGGING(Course.OPEN, Nodes.KEPT, Limit.NONE),
    /** Fewer replicas are wanted, but most processes do not report. */
    BELOW_HALF_COVERAGE(Course.OPEN, Nodes.KEPT, Limit.NONE),
    /** Fewer replicas are wanted, but a process that cannot be reached has requests. */
    UNREACHABLE_PROCESS(Course.OPEN, Nodes.KEPT, Limit.NONE),
    /** The load of processes that do not report could change the direction. */
    MISSING_COULD_CHANGE_IT(Course.FROZEN, Nodes.KEPT, Limit.NONE),
    /** The policy threw an exception. */
    POLICY_FAILED(Course.FROZEN, Nodes.ALWAYS, Limit.NONE),
    /** The policy took too long, or is not asked because it did before. */
    POLICY_OVERRAN(Course.FROZEN, Nodes.ALWAYS, Limit.NONE),
    /** The policy's answer is not a number of replicas. */
    POLICY_ANSWER_INVALID(Course.FROZEN, Nodes.ALWAYS, Limit.NONE),
    /** Data has been missing for too long: the deployment has at least the replicas configured for that. */
    FALLBACK(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** Nothing is answered, or the requests of such a time are still leaving. */
    STALLED(Course.OPEN, Nodes.FOR_TARGET, Limit.NONE),
    /** Requests are stuck for a reason that the load does not show, so a further replica is tried. */
    TRIES_ONE_MORE(Course.OPEN, Nodes.FOR_TARGET, Limit.NONE),
    /** Fewer nodes are wanted, but it is not known how much CPU each can count on. */
    SIZE_UNKNOWN(Course.OPEN, Nodes.FOR_TARGET, Limit.NONE),
    /** Replicas are taken away to see whether the answers stay. */
    TRIES_FEWER(Course.OPEN, Nodes.FOR_TARGET, Limit.BOTTLENECK),
    /** More replicas are wanted, but they have brought no more answers. */
    AT_BOTTLENECK(Course.OPEN, Nodes.FOR_TARGET, Limit.BOTTLENECK),
    /** Replicas are added to see whether the bottleneck is still there. */
    TRIES_MORE(Course.OPEN, Nodes.FOR_TARGET, Limit.BOTTLENECK),
    /** An actor that started later would miss a broadcast. */
    BROADCASTS(Course.OPEN, Nodes.ALWAYS, Limit.BROADCASTS),

    /** An operator paused scaling. */
    PAUSED(Course.FROZEN, Nodes.ALWAYS, Limit.OPERATOR),
    /** An operator set the number of replicas. */
    SCALED_BY_HAND(Course.OPEN, Nodes.ALWAYS, Limit.OPERATOR),
    /** The deployment only recommends. */
    RECOMMENDS_ONLY(Course.OPEN, Nodes.ALWAYS, Limit.OPERATOR),
    /** A budget has not enough room. */
    CUT_BY_BUDGET(Course.OPEN, Nodes.ALWAYS, Limit.BUDGET),
    /** A budget has not even room for all minimums. */
    MINIMUMS_BEYOND_BUDGET(Course.OPEN, Nodes.ALWAYS, Limit.BUDGET),
    /** A budget has room again. */
    BUDGET_HAS_ROOM(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** More nodes of a server would open more than {@code max-connections}. */
    AT_MAX_CONNECTIONS(Course.OPEN, Nodes.ALWAYS, Limit.NONE),
    /** A backlog wants more replicas, but its jobs mostly wait for another deployment. */
    WAITS_FOR_CALLEE(Course.OPEN, Nodes.FOR_TARGET, Limit.NONE),
    /** Actors are stuck or suspect, or have lately been, so further replicas run in their place. */
    SUBSTITUTES(Course.OPEN, Nodes.FOR_TARGET, Limit.NONE),
    /** One actor would do, but a second one runs on another node, in case the first node is lost. */
    SECOND_NODE(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE),
    /** Fewer actors would do, but each node keeps the size of the pool that they replace. */
    POOL_SIZE(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE),
    /** Swell cannot see how much work the actors have, so they run as a pool of {@code max-replicas}. */
    UNSEEN_WORK(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE),
    /** Fewer actors would do, but nodes keep theirs for messages that cannot be sent. */
    STAYING_MESSAGES(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE),

    /** More actors are wanted, but the program has a pool of one, which keeps messages in order. */
    POOL_OF_ONE(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE),

    /** Fewer actors would do, but stopping the others would free nothing. */
    IDLE_ACTORS_STAY(Course.OPEN, Nodes.NOT_FOR_IDLE, Limit.NONE);

    /** What can change the target next. */
    enum Course {
        /** The load, or time alone. */
        OPEN,
        /** Only another load. */
        SETTLED,
        /** Another load, or the end of a delay. */
        DELAYED,
        /** No load, however high it is. */
        FROZEN
    }

    /** Which replicas get nodes; see {@link ReplicaNeed}. */
    enum Nodes {
        /** The target, whatever the load is. */
        ALWAYS,
        /** The target, as far as it is worth nodes. */
        FOR_TARGET,
        /** The part of the target that the present load needs. */
        FOR_LOAD,
        /** Those that the policy wants, so that a node starts during the delay. */
        AHEAD,
        /** The fewer ones that the policy desires, so that no node starts for a replica which is about to go. */
        AS_DESIRED,
        /** Those that run or are worth nodes, since reports are missing or late. */
        KEPT,
        /** Those of the overridden decision, since the others are idle actors. */
        NOT_FOR_IDLE
    }

    final Course course;
    final Nodes nodes;

    /** What its callers see as the cause of their waits. */
    final Limit limit;

    DecisionReason(Course course, Nodes nodes, Limit limit) {
        this.course = course;
        this.nodes = nodes;
        this.limit = limit;
    }

    /** Its name in the status and in metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
