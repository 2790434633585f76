package io.swell.simulator;

import java.util.Arrays;
import java.util.List;

/** The number of nodes during a simulation, as the means of equal steps of time. */
public final class NodeSeries {

    /** A step is a column of a terminal; a week has twelve for each day. */
    public static final int STEPS = 84;

    private final double stepSeconds;
    private final double[] nodeSeconds = new double[STEPS];

    /** For a load of that length. What comes later is left out. */
    public NodeSeries(double seconds) {
        this.stepSeconds = Math.max(1, seconds) / STEPS;
    }

    /** So many nodes were there during a span of time. */
    public void add(double from, double to, double nodes) {
        int last = Math.min(STEPS - 1, (int) (to / stepSeconds));
        for (int step = (int) (from / stepSeconds); step <= last; step++) {
            double overlap = Math.min(to, (step + 1) * stepSeconds) - Math.max(from, step * stepSeconds);
            nodeSeconds[step] += nodes * Math.max(0, overlap);
        }
    }

    /** Oldest first, rounded to hundredths. */
    public List<Double> means() {
        return Arrays.stream(nodeSeconds)
                .mapToObj(each -> Math.round(100 * each / stepSeconds) / 100.0)
                .toList();
    }
}
