package io.swell.controller.status.history;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;

/** Adds up steps that are as long or shorter. */
final class StepSums implements StepSink {

    private final DeploymentId deployment;
    private final int stepMillis;
    private final long startMillis;
    private final int steps;
    private final float[] sums;

    /** Starts with empty steps. */
    StepSums(DeploymentId deployment, int stepMillis, long startMillis, int steps) {
        this.deployment = deployment;
        this.stepMillis = stepMillis;
        this.startMillis = startMillis;
        this.steps = steps;
        this.sums = new float[steps * Measure.COUNT];
    }

    DeploymentHistory history() {
        return DeploymentHistory.of(deployment, startMillis, stepMillis, sums);
    }

    @Override
    public long stepEnd(long atMillis) {
        return startMillis + (step(atMillis) + 1) * stepMillis;
    }

    @Override
    public void add(Measure measure, long atMillis, double amount) {
        long step = step(atMillis);
        if (step >= 0 && step < steps) {
            sums[(int) step * Measure.COUNT + measure.place()] += (float) amount;
        }
    }

    /**
     * Adds all measures of a step at once: the sums for an overview of 2,000 deployments have 300,000 steps.
     *
     * @param from index of its first measure
     */
    void addStep(long atMillis, float[] amounts, int from) {
        long step = step(atMillis);
        if (step >= 0 && step < steps) {
            int to = (int) step * Measure.COUNT;
            for (int i = 0; i < Measure.COUNT; i++) {
                sums[to + i] += amounts[from + i];
            }
        }
    }

    private long step(long atMillis) {
        return Math.floorDiv(atMillis - startMillis, stepMillis);
    }
}
