package io.swell.bench.batches;

import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The fleets that know a batch in advance. */
final class Fleets {

    /** From the beginning of a round until the ideal orders its nodes. */
    private static final double REACTION_SECONDS = 1;

    /** A time up to this multiple of the best is about as good. */
    private static final double ABOUT = 1.05;

    private Fleets() {}

    /** Orders the fewest nodes that will do in the first second of each round, and gives each back as soon as no job is left for it. */
    static BatchResult ideal(BenchBatch batch, Platform platform) {
        return fewestNodes(batch, platform, count -> {
            Workers workers = new Workers(batch, platform);
            for (double round : batch.rounds()) {
                double ordered = round + REACTION_SECONDS;
                for (int i = 0; i < count; i++) {
                    workers.add(ordered, ordered + platform.startSeconds()).leaveWhenIdle(round + batch.stepSeconds());
                }
            }
            return workers.finish();
        });
    }

    /** The fewest nodes that will do, which run all the time. */
    static BatchResult forPeak(BenchBatch batch, Platform platform) {
        return fewestNodes(batch, platform, count -> {
            Workers workers = new Workers(batch, platform);
            IntStream.range(0, count).forEach(_ -> workers.add(0, 0));
            return workers.finish();
        });
    }

    private static BatchResult fewestNodes(BenchBatch batch, Platform platform, IntFunction<BatchResult> withNodes) {
        return cheapestOfQuick(
                batch,
                platform,
                IntStream.rangeClosed(0, platform.mostNodes())
                        .mapToObj(withNodes)
                        .toList(),
                Comparator.comparingInt(run -> run.nodes().size()));
    }

    /** The cheapest of the runs in which no job waits longer than {@code slo.wait}, or that take about the best time. */
    static BatchResult cheapestOfQuick(
            BenchBatch batch, Platform platform, List<BatchResult> runs, Comparator<BatchResult> cost) {
        double best = runs.stream()
                .mapToDouble(run -> batch.seconds(run.ends(), platform))
                .min()
                .orElseThrow();
        double withinGoal = batch.sloWait().toMillis() / 1e3 + batch.job().seconds(platform.usableCpu());
        return runs.stream()
                .filter(run -> batch.seconds(run.ends(), platform) <= Math.max(ABOUT * best, withinGoal))
                .min(cost)
                .orElseThrow();
    }
}
