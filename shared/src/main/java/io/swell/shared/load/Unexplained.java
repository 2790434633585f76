package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.DeploymentId;

/**
 * Requests of one process that took much longer than usual, for no reason that Swell measures.
 *
 * @param requests that were not late
 * @param late further ones, which were. They may have waited only because the slow ones held all threads or slots
 * @param route that had most of them
 * @param seconds that those of the route took on average, without their known waits
 * @param usualSeconds of the route
 * @param ofCallers those of {@code requests} whose time their callers may have caused, since they moved much data
 */
public record Unexplained(
        DeploymentId deployment,
        long requests,
        long late,
        String route,
        double seconds,
        double usualSeconds,
        long ofCallers) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public Unexplained {}

    /** Callers have caused none of them. */
    public Unexplained(
            DeploymentId deployment, long requests, long late, String route, double seconds, double usualSeconds) {
        this(deployment, requests, late, route, seconds, usualSeconds, 0);
    }

    /** Names the route of the larger part. */
    public Unexplained plus(Unexplained other) {
        Unexplained most = requests + late > other.requests + other.late ? this : other;
        return new Unexplained(
                deployment,
                requests + other.requests,
                late + other.late,
                most.route,
                most.seconds,
                most.usualSeconds,
                ofCallers + other.ofCallers);
    }
}
