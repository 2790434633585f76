package io.swell.bench.routers;

import io.swell.bench.jvm.BenchFailure;
import java.util.List;

/** A wait is the time until the caller has its reply, without the time in which the actor worked on it. */
record LaneWaits(double meanMillis, double p99Millis, double latePercent) {

    static LaneWaits of(List<Double> millis) {
        BenchFailure.unless(!millis.isEmpty(), "a lane has sent no ask");
        List<Double> sorted = millis.stream().sorted().toList();
        return new LaneWaits(
                sorted.stream().mapToDouble(each -> each).sum() / sorted.size(),
                sorted.get((99 * sorted.size() - 1) / 100),
                100.0
                        * sorted.stream()
                                .filter(each -> each > RouterLane.GOAL_MILLIS)
                                .count()
                        / sorted.size());
    }
}
