package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.autoscaling.metric.RecordedMetrics;

/** Observations for tests of policies that read no recorded metrics. */
public final class Observations {

    private Observations() {}

    public static Observation counted(
            long nowMicros,
            double queued,
            double ongoing,
            long integralMicros,
            int running,
            Coverage coverage,
            RequestCounts counts) {
        return new Observation(
                nowMicros, queued, ongoing, integralMicros, running, coverage, counts, RecordedMetrics.NONE);
    }

    public static Observation uncounted(
            long nowMicros, double queued, double ongoing, long integralMicros, int running, Coverage coverage) {
        return counted(nowMicros, queued, ongoing, integralMicros, running, coverage, RequestCounts.NONE);
    }
}
