package io.swell.node.servers;

import io.swell.shared.measure.OpenRequests.Open;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a server has drained, so that its node may go. Requests have no deadline. Nor have streams, unless the user has written
 * {@code longest-job}.
 *
 * @param beganNanos when the node began to fail its readiness probe
 */
record ServerDrain(long beganNanos, Optional<Duration> longestJob) {

    /** After this time without a request, the callers have moved. */
    private static final long QUIET_NANOS = Duration.ofSeconds(5).toNanos();

    /** For a load balancer to notice that a node is sealed, even if requests are rare. A platform that stops a node tells it itself. */
    private static final long NOTICE_NANOS = Duration.ofSeconds(15).toNanos();

    /** Callers that still come after this time ignore the probe, and would keep the node for ever. */
    private static final long PATIENCE_NANOS = Duration.ofMinutes(2).toNanos();

    /** Shorter requests finish while the server stops. */
    private static final long LONG_NANOS = Duration.ofSeconds(1).toNanos();

    /** What the node still waits for, in words; empty if it may go. */
    Optional<String> awaited(Open open, boolean isSealed, long nowNanos) {
        long age = nowNanos - beganNanos;
        boolean isPatient = age < PATIENCE_NANOS;
        if (open.requests() > 0 && nowNanos - open.oldestNanos() >= LONG_NANOS) {
            return Optional.of(count(open.requests(), "request") + " of its server");
        }
        if (open.streams() > 0 && longestJob.isEmpty()) {
            return Optional.of("the streams and WebSockets of its server");
        }
        if (open.streams() > 0) {
            long since = Math.clamp(open.newestStreamNanos() - beganNanos, 0, PATIENCE_NANOS);
            if (age - since < longestJob.orElseThrow().toNanos()) {
                return Optional.of("the streams and WebSockets of its server, for at most longest-job");
            }
        }
        if (!open.hasServed() || !isPatient) {
            return Optional.empty();
        }
        if (nowNanos - open.arrivedNanos() < QUIET_NANOS) {
            return Optional.of("callers to leave its server");
        }
        return age < (isSealed ? NOTICE_NANOS : QUIET_NANOS)
                ? Optional.of("its load balancer to notice")
                : Optional.empty();
    }

    /** Whether requests have kept coming to the end. */
    boolean wasIgnored(Open open, long nowNanos) {
        return open.hasServed() && nowNanos - open.arrivedNanos() < QUIET_NANOS;
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
