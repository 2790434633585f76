package io.swell.simulator.replay;

import io.swell.simulator.Outcome;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The simulated cost and late requests of one configuration: the median of each figure over several random draws.
 *
 * @param late share of requests
 * @param waitP99 seconds that 99 % of the requests did not wait longer than
 * @param replicas on average within each period
 * @param replicaSecondsRange over all draws
 * @param lateRange likewise
 */
public record Estimate(
        double replicaSeconds,
        double late,
        double waitP99,
        int peak,
        int changes,
        List<Double> replicas,
        Range replicaSecondsRange,
        Range lateRange) {

    /** The lowest and the highest value. */
    public record Range(double low, double high) {}

    /** The result of one draw. */
    record Draw(Outcome outcome, ReplicaMeans replicas) {

        double late() {
            return outcome.violationRate();
        }

        double cost() {
            return replicas.replicaSeconds();
        }
    }

    static Estimate of(List<Draw> draws, int periods) {

        return new Estimate(
                median(draws, Draw::cost),
                median(draws, Draw::late),
                median(draws, draw -> draw.outcome().waitP99()),
                (int) median(draws, draw -> draw.outcome().peakReplicas()),
                (int) median(draws, draw -> draw.outcome().scaleEvents()),
                IntStream.range(0, periods)
                        .mapToObj(i ->
                                Math.round(median(draws, draw -> draw.replicas().mean(i)) * 100) / 100.0)
                        .toList(),
                range(draws, Draw::cost),
                range(draws, Draw::late));
    }

    private static double median(List<Draw> draws, ToDoubleFunction<Draw> figure) {
        return draws.stream().mapToDouble(figure).sorted().toArray()[draws.size() / 2];
    }

    private static Range range(List<Draw> draws, ToDoubleFunction<Draw> figure) {
        double[] sorted = draws.stream().mapToDouble(figure).sorted().toArray();
        return new Range(sorted[0], sorted[sorted.length - 1]);
    }
}
