package io.swell.simulator.trace;

import io.swell.shared.load.WaitHistogram;
import java.util.random.RandomGenerator;

/**
 * How service times vary around their mean, from a histogram; exponentially if it is empty.
 *
 * <p>A recording in format 1 has no histogram.
 */
public final class ServiceShape {

    /** Sums of the weights up to and including each bucket. */
    private final double[] cumulative = new double[WaitHistogram.BUCKETS];

    private final double total;
    private final double meanMillis;

    /** @param weights for the first buckets of {@link WaitHistogram} */
    public ServiceShape(double... weights) {
        double sum = 0;
        double millis = 0;
        for (int i = 0; i < cumulative.length; i++) {
            double weight = i < weights.length ? weights[i] : 0;
            sum += weight;
            millis += weight * millis(i, 0.5);
            cumulative[i] = sum;
        }
        this.total = sum;
        this.meanMillis = millis / sum;
    }

    /** Draws a factor whose mean is 1. A slightly different histogram gives a slightly different factor. */
    double draw(RandomGenerator random) {
        if (total == 0) {
            return random.nextExponential();
        }
        double drawn = random.nextDouble(total);
        int bucket = 0;
        while (cumulative[bucket] <= drawn) {
            bucket++;
        }
        double below = bucket == 0 ? 0 : cumulative[bucket - 1];
        return millis(bucket, (drawn - below) / (cumulative[bucket] - below)) / meanMillis;
    }

    private static double millis(int bucket, double share) {
        return (1 - share) * WaitHistogram.startMillis(bucket) + share * WaitHistogram.startMillis(bucket + 1);
    }
}
