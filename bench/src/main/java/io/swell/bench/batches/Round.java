package io.swell.bench.batches;

import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * One real run of each fleet, with the same batch.
 *
 * @param startCpuSeconds of the first node of each run
 */
record Round(Run swell, Run keda, Run peak, List<Double> startCpuSeconds) {

    /** The slowest start may take so many times the CPU time of the quickest. */
    private static final double SAME_SPEED = 1.2;

    /** @param toFirstJob seconds from the order of a node */
    record Run(Verdict verdict, double toFirstJob) {}

    /** Whether the machine was as fast for each fleet. */
    boolean isFair() {
        DoubleSummaryStatistics starts =
                startCpuSeconds.stream().mapToDouble(Double::doubleValue).summaryStatistics();
        return starts.getMax() <= SAME_SPEED * starts.getMin();
    }
}
