package io.swell.controller.history;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;

/** Adds up steps that are as long or shorter. */
final class StepSums implements StepSink {

    private final DeploymentHistory sums;

    /** Starts with empty steps. */
    StepSums(DeploymentId deployment, int stepMillis, long startMillis, int steps) {
        this.sums = new DeploymentHistory(deployment, startMillis, stepMillis, new float[steps * Measure.COUNT]);
    }

    DeploymentHistory history() {
        return sums;
    }

    @Override
    public long stepEnd(long atMillis) {
        return sums.startMillis() + (step(atMillis) + 1) * sums.stepMillis();
    }

    @Override
    public void add(Measure measure, long atMillis, double amount) {
        long step = step(atMillis);
        if (step >= 0 && step < sums.steps()) {
            sums.amounts()[(int) step * Measure.COUNT + measure.place()] += (float) amount;
        }
    }

    /**
     * Adds all measures of a step at once: the sums for an overview of 2,000 deployments have 300,000 steps.
     *
     * @param from index of its first measure
     */
    void addStep(long atMillis, float[] amounts, int from) {
        long step = step(atMillis);
        if (step >= 0 && step < sums.steps()) {
            int to = (int) step * Measure.COUNT;
            for (int i = 0; i < Measure.COUNT; i++) {
                sums.amounts()[to + i] += amounts[from + i];
            }
        }
    }

    private long step(long atMillis) {
        return Math.floorDiv(atMillis - sums.startMillis(), sums.stepMillis());
    }
}
