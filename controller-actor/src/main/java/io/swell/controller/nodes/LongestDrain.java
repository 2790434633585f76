package io.swell.controller.nodes;

import io.swell.shared.id.DeploymentId;
import java.time.Duration;

/**
 * Computes the longest time that a node needs to stop gracefully, to compare it with its platform's grace period.
 *
 * @param job the longest {@code graceful-shutdown-timeout}, which is that of {@code deployment}
 * @param replacement how long replicas may go on taking jobs, until they are replaced
 */
record LongestDrain(DeploymentId deployment, Duration job, Duration replacement) {

    /** To leave the cluster and end the process. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(30);

    /** What to change if a node may be killed before its jobs end; otherwise empty. */
    String problem(Duration gracePeriod) {
        Duration needed = replacement.plus(job).plus(AFTERWARDS);
        return gracePeriod.compareTo(needed) >= 0
                ? ""
                : "the platform kills a node %d s after it tells it to end, which may cut off jobs of %s that take up to %d s: raise its grace period to %d s"
                        .formatted(
                                gracePeriod.toSeconds(),
                                deployment,
                                job.toSeconds(),
                                needed.plusMillis(999).toSeconds());
    }
}
