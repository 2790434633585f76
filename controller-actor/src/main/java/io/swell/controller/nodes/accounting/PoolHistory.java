package io.swell.controller.nodes.accounting;

import io.swell.shared.protocol.NodesStatus.Timeline;
import java.util.Arrays;
import java.util.List;

/** The size of a pool over time, in a bounded number of steps. Steps double in length until they cover 36 hours; then the oldest go. */
final class PoolHistory {

    private static final int STEPS = 128;
    private static final int LONGEST_STEP_SECONDS = 1_024;

    /** Node-seconds of each step. The one at {@link #complete} is being filled. */
    private final double[] paid = new double[STEPS];

    private final double[] used = new double[STEPS];
    private int stepSeconds = 1;
    private int complete;
    private double filledSeconds;

    /** The pool had so many nodes for that long. */
    void add(double seconds, double paidNodes, double usedNodes) {
        for (double left = seconds; left > 0; ) {
            double part = Math.min(left, stepSeconds - filledSeconds);
            paid[complete] += part * paidNodes;
            used[complete] += part * usedNodes;
            filledSeconds += part;
            left -= part;
            if (filledSeconds >= stepSeconds) {
                filledSeconds = 0;
                if (++complete == STEPS) {
                    makeRoom();
                }
            }
        }
    }

    private void makeRoom() {
        boolean merges = stepSeconds < LONGEST_STEP_SECONDS;
        complete = merges ? STEPS / 2 : STEPS - 1;
        stepSeconds *= merges ? 2 : 1;
        for (double[] values : List.of(paid, used)) {
            for (int i = 0; i < complete; i++) {
                values[i] = merges ? values[2 * i] + values[2 * i + 1] : values[i + 1];
            }
            Arrays.fill(values, complete, STEPS, 0);
        }
    }

    Timeline timeline() {
        return new Timeline(stepSeconds, means(paid), means(used));
    }

    private List<Double> means(double[] nodeSeconds) {
        return Arrays.stream(nodeSeconds, 0, complete)
                .mapToObj(each -> Math.round(100 * each / stepSeconds) / 100.0)
                .toList();
    }
}
