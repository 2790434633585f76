package io.swell.controller.autoscaling;

import io.swell.shared.annotation.InternalApi;

/** What a policy that plans ahead tells pools and operators, beside its number of replicas. */
@InternalApi
public interface PolicyOutlook {

    /** That of a policy that does not plan ahead. */
    PolicyOutlook NONE = new PolicyOutlook() {};

    /** The most replicas that it will want once measured slots have grown. */
    default int lastingReplicas() {
        return Integer.MAX_VALUE;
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
