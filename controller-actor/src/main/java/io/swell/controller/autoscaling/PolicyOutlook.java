package io.swell.controller.autoscaling;

import io.swell.shared.annotation.InternalApi;

/** What a policy that plans ahead tells pools and operators, beside its number of replicas. */
@InternalApi
public interface PolicyOutlook {

    /** In a reason, it stands between the result and the figures behind it. Terminal and page begin a new line there. */
    String SUM = "; sum: ";

    /** That of a policy that does not plan ahead. */
    PolicyOutlook NONE = new PolicyOutlook() {};

    /** The most replicas that it will want once measured slots have grown, or a surge of messages is over. */
    default int lastingReplicas() {
        return Integer.MAX_VALUE;
    }

    /** The replicas that waiting messages need now, though they may get no nodes; 0 unless it follows the open messages of actors. */
    default int forOpenMessages() {
        return 0;
    }

    /** Whether it sizes actors by their open messages. It then needs no look-back window, and starts the actors for the backlog of a stall. */
    default boolean startsActorsAtOnce() {
        return false;
    }

    /** The most actors of routers that may work at a time, since more would do harm; 0 for no limit. */
    default int mostBusyActors() {
        return 0;
    }

    /** The replicas whose declared CPU the load is expected to use. */
    default double replicasOfCpu() {
        return Double.POSITIVE_INFINITY;
    }

    /** Whether a single batch is under way, or hosts still report its use. The policy has then sized the nodes for the queue, and none is held for it. */
    default boolean hasBatch() {
        return false;
    }

    /** The share of their declared CPU that replicas reserve while nodes are added for a batch; 0 if their use tells that. */
    default double shareForBatch() {
        return 0;
    }

    /** The replicas that it would want if it did not keep to {@code max-replicas}; 0 unless they are more. */
    default int beyondMaximum() {
        return 0;
    }

    /** Requests per second of the bursts for which it keeps replicas; 0 for none. */
    default double burstRate() {
        return 0;
    }

    /** How its goal is missed, in words; empty while it is met. */
    default String breach() {
        return "";
    }

    /** Why it doubts the count of late requests; empty if it does not. */
    default String unmeasured() {
        return "";
    }
}
