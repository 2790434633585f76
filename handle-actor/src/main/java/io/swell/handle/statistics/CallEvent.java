package io.swell.handle.statistics;

/**
 * The kinds of event that metrics and the live page count besides calls, such as retries, refusals, failed streams and cache look-ups.
 * Counted for metrics and the page.
 */
public enum CallEvent {
    RETRY_REPLICA_LOST("retries", "replica_lost"),
    RETRY_UNREACHABLE("retries", "unreachable"),
    RETRY_TRY_AGAIN("retries", "try_again"),
    HEDGE("hedges", "slow"),
    REFUSED_QUEUE_FULL("refusals", "queue_full"),
    REFUSED_MEMORY("refusals", "memory"),
    /** A waiting request made room for a more important one. */
    REFUSED_PRIORITY("refusals", "priority"),
    /** A request timed out after others had gone first, since it had too little time left. */
    REFUSED_DEADLINE("refusals", "deadline"),
    /** A retry or a hedge was not sent. */
    REFUSED_BUDGET("refusals", "retry_budget"),
    OUTLIER_FAILING("outliers", "failing"),
    OUTLIER_SLOW("outliers", "slow"),
    /** A stream ended with an error that is no answer. Its call had counted as completed. */
    STREAM_FAILED("stream.failures", "handler_failed"),
    STREAM_LOST("stream.failures", "replica_lost"),
    KEY_HIT("keys", "hit"),
    KEY_MISS("keys", "miss");

    private final String kind;
    private final String reason;

    CallEvent(String kind, String reason) {
        this.kind = kind;
        this.reason = reason;
    }

    /** Name of its metric, without the prefix. */
    public String kind() {
        return kind;
    }

    public String reason() {
        return reason;
    }
}
