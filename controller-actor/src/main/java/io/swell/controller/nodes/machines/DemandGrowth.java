package io.swell.controller.nodes.machines;

import java.util.Arrays;

/**
 * Measures how much the demand on a pool grows while a node starts, to size its spare capacity; the 90th percentile of the last hour.
 * Time before the first sample counts as without growth, so a single step keeps no room free.
 */
final class DemandGrowth {

    private static final long STEP_MICROS = 5 * Times.SECOND;
    private static final int SAMPLES = (int) (Times.HOUR / STEP_MICROS);

    private final double[] demands = new double[SAMPLES];
    private long sampled;
    private long nextMicros = Long.MIN_VALUE;
    private double usual;

    /** @param demand in nodes, with a fraction */
    void observe(double demand, long startMicros, long now) {
        if (now < nextMicros) {
            return;
        }
        if (sampled == 0) {
            Arrays.fill(demands, demand);
        }
        nextMicros = Math.max(nextMicros + STEP_MICROS, now + STEP_MICROS / 2);
        demands[(int) (sampled++ % SAMPLES)] = demand;
        int steps = Math.clamp(startMicros / STEP_MICROS, 1, SAMPLES / 2);
        double[] growths = new double[SAMPLES - steps];
        for (int i = 0; i < growths.length; i++) {
            growths[i] = demands[(int) ((sampled + i + steps) % SAMPLES)] - demands[(int) ((sampled + i) % SAMPLES)];
        }
        Arrays.sort(growths);
        usual = Math.max(0, growths[(int) (0.9 * growths.length)]);
    }

    /** In nodes. */
    double usual() {
        return usual;
    }
}
