package io.swell.controller.status.history;

import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.Arrays;

/** The latest steps of one length, in a ring buffer that is created with its first amount. */
final class HistoryRing implements StepSink {

    private final int stepMillis;
    private final int steps;
    private float[] amounts = {};
    /** Number of the newest step that was written, counted from 1970. */
    private long newest = -1;

    HistoryRing(int stepMillis, int steps) {
        this.stepMillis = stepMillis;
        this.steps = steps;
    }

    @Override
    public long stepEnd(long atMillis) {
        return (atMillis / stepMillis + 1) * stepMillis;
    }

    boolean isEmpty() {
        return newest < 0;
    }

    /** End of the newest step, in milliseconds since 1970; 0 for none. */
    long endMillis() {
        return (newest + 1) * stepMillis;
    }

    long spanMillis() {
        return (long) stepMillis * steps;
    }

    @Override
    public void add(Measure measure, long atMillis, double amount) {
        if (amount == 0) {
            return;
        }
        long step = atMillis / stepMillis;
        if (reach(step)) {
            amounts[cell(step) + measure.place()] += (float) amount;
        }
    }

    /** Copies steps of the same length that are still empty here. */
    void take(DeploymentHistory copy) {
        for (int i = 0; i < copy.steps(); i++) {
            long step = copy.startMillis() / stepMillis + i;
            if (copy.amount(i, Measure.WATCHED) > 0 && reach(step) && amounts[cell(step)] == 0) {
                for (Measure measure : Measure.ALL) {
                    amounts[cell(step) + measure.place()] = copy.amount(i, measure);
                }
            }
        }
    }

    /** Adds the steps between two instants to others. */
    void addTo(StepSums sums, long fromMillis, long toMillis) {
        long first = Math.max(fromMillis / stepMillis, Math.max(0, newest - steps + 1));
        for (long step = first; step <= newest && step * stepMillis < toMillis; step++) {
            sums.addStep(step * stepMillis, amounts, cell(step));
        }
    }

    /** Makes the step the latest if it is new, and clears the steps before it; false if it is too old. */
    private boolean reach(long step) {
        if (step > newest) {
            if (amounts.length == 0) {
                amounts = new float[steps * Measure.COUNT];
            }
            for (long next = Math.max(newest + 1, step - steps + 1); next <= step; next++) {
                Arrays.fill(amounts, cell(next), cell(next) + Measure.COUNT, 0);
            }
            newest = step;
        }
        return step > newest - steps;
    }

    private int cell(long step) {
        return (int) (step % steps) * Measure.COUNT;
    }
}
