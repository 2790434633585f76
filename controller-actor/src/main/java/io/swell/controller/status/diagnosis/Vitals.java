package io.swell.controller.status.diagnosis;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.load.account.OutcomeStep;
import java.util.List;

/**
 * The evidence for a deployment's health, beside that for the cause of its waits.
 *
 * @param replicas as the fleet sees them
 * @param hasStalledJobs whether jobs do not move, or their backlog cannot be read
 * @param outcomes of the latest requests, the newest first
 * @param wanted replicas, before any bound
 */
public record Vitals(
        DeploymentHealth replicas,
        boolean hasUnusablePolicy,
        boolean hasStalledJobs,
        List<OutcomeStep> outcomes,
        Errors errors,
        Waiting waiting,
        int wanted) {

    public static final Vitals SOUND = new Vitals(
            DeploymentHealth.HEALTHY, false, false, List.of(), new Errors(0, 1), new Waiting(0, 0, false), 0);

    /** The shares of requests that end with an error on purpose. */
    public record Errors(double usual, double alarming) {}

    /**
     * The requests that are queued now.
     *
     * @param overdue those that have waited longer than {@code slo.wait} already
     * @param isAtMaximum whether they are calls or messages for which {@code max-replicas} allows no further replica
     */
    public record Waiting(double oldestSeconds, long overdue, boolean isAtMaximum) {}
}
