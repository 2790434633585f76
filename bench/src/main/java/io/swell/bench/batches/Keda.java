package io.swell.bench.batches;

import io.swell.controller.autoscaling.tracking.ScalingRules;
import io.swell.controller.autoscaling.tracking.Tolerance;
import io.swell.simulator.Conditions;
import io.swell.simulator.peers.Hpa;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * KEDA's rule on the length of a queue, with running jobs counted. The first node is its {@code minReplicaCount} of 1, so the HPA
 * decides alone, and neither {@code pollingInterval} nor {@code cooldownPeriod} matters. The HPA gets a fresh length at each sync.
 */
final class Keda {

    private static final List<Double> TARGETS = DoubleStream.iterate(1, target -> target < 2_000, target -> 2 * target)
            .boxed()
            .toList();

    private Keda() {}

    /**
     * With the best of several targets for this very batch, and a scale-down window of {@code keep-empty} in place of the HPA's five
     * minutes.
     */
    static BatchResult tuned(BenchBatch batch, Platform platform) {
        return run(batch, platform, bestTarget(batch, platform));
    }

    static double bestTarget(BenchBatch batch, Platform platform) {
        List<BatchResult> runs =
                TARGETS.stream().map(target -> run(batch, platform, target)).toList();
        return TARGETS.get(runs.indexOf(
                Fleets.cheapestOfQuick(batch, platform, runs, Comparator.comparingDouble(BatchResult::nodeSeconds))));
    }

    /** For pods of which the first node is one. */
    static Hpa hpa(Platform platform) {
        ScalingRules down = new ScalingRules(
                ScalingRules.Select.MAX,
                Math.round(1e6 * platform.keepEmptySeconds()),
                ScalingRules.DEFAULT_DOWN.steps());
        return new Hpa(
                new Hpa.Behavior(ScalingRules.DEFAULT_UP, down, Tolerance.DEFAULT, 0),
                new Conditions(1, Duration.ZERO, Duration.ZERO, 1, 1 + platform.mostNodes(), 1),
                1);
    }

    /** @param target the jobs for each pod */
    static BatchResult run(BenchBatch batch, Platform platform, double target) {
        Hpa hpa = hpa(platform);
        Workers workers = new Workers(batch, platform);
        Deque<Workers.Worker> pool = new ArrayDeque<>();
        // On average, a batch comes in the middle between two syncs.
        double firstSync = (batch.rounds().getFirst() + Hpa.SYNC_SECONDS / 2.0) % Hpa.SYNC_SECONDS;
        for (double now = firstSync; now < BenchBatch.HORIZON_SECONDS; now += Hpa.SYNC_SECONDS) {
            workers.playUntil(now);
            int pods = 1 + pool.size();
            int wanted = hpa.byAverageValue(now, new Hpa.Sample((double) workers.open(now), pods), target, pods);
            while (1 + pool.size() < wanted) {
                pool.add(workers.add(now, now + platform.startSeconds()));
            }
            while (1 + pool.size() > wanted) {
                pool.removeLast().remove(now);
            }
        }
        return workers.finish();
    }
}
