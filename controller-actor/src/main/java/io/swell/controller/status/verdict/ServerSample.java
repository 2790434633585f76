package io.swell.controller.status.verdict;

/**
 * A server at one instant.
 *
 * @param atMicros monotonic time
 * @param atMillis since 1970
 * @param nodes that serve
 * @param wanted nodes that Swell would run
 * @param busy nodes that the running requests fill
 * @param allowedWaitSeconds {@code slo.wait}; infinite without it
 */
public record ServerSample(
        long atMicros,
        long atMillis,
        int nodes,
        int wanted,
        double busy,
        Requests requests,
        Condition condition,
        double allowedWaitSeconds) {

    /** The requests that wait now, and the counters of this controller. */
    public record Requests(int queued, long arrived, long ended, long late) {}

    /** What the measurements are worth. */
    public enum Condition {
        SOUND,
        /** A node does not report, or the policy does not decide. */
        INCOMPLETE,
        /** One node has a queue while others are idle. */
        UNEVEN,
        /** Requests wait for something that more nodes are not known to bring. */
        STALLED
    }
}
