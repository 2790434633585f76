package io.swell.bench.quality.workload;

import io.swell.simulator.Trace;
import io.swell.simulator.trace.ServiceLaw;
import java.util.random.RandomGenerator;

/**
 * A Poisson process with a constant rate within each second. At rate r, the gaps between requests are exponentially
 * distributed with mean 1/r. A new gap may start where the rate changes, because this distribution is memoryless.
 */
public final class PoissonArrivals {

    private PoissonArrivals() {}

    /**
     * Draws a trace.
     *
     * @param ratePerSecond requests per second, for each second
     */
    public static Trace draw(double[] ratePerSecond, ServiceLaw services, RandomGenerator random) {
        Trace.Builder trace = new Trace.Builder();
        for (int second = 0; second < ratePerSecond.length; second++) {
            double rate = ratePerSecond[second];
            if (rate > 0) {
                double at = second + random.nextExponential() / rate;
                while (at < second + 1) {
                    trace.add(at, services.draw(random));
                    at += random.nextExponential() / rate;
                }
            }
        }
        return trace.build();
    }
}
