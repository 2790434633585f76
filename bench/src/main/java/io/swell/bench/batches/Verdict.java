package io.swell.bench.batches;

import java.util.ArrayList;
import java.util.List;

/** Swell's run of a batch, beside the ideal for the same platform. */
record Verdict(BenchBatch batch, Platform platform, BatchResult run, BatchResult ideal) {

    private static final double FACTOR = 1.2;
    private static final double MORE_SECONDS = 5;

    /** The default of {@code keep-after-peak}, for which Swell holds the nodes of a lasting load. */
    private static final double AFTER_PEAK_SECONDS = 180;

    Verdict(BenchBatch batch, Platform platform, BatchResult run) {
        this(batch, platform, run, Fleets.ideal(batch, platform));
    }

    double seconds() {
        return batch.seconds(run.ends(), platform);
    }

    double idealSeconds() {
        return batch.seconds(ideal.ends(), platform);
    }

    double allowedSeconds() {
        return FACTOR * idealSeconds() + MORE_SECONDS;
    }

    /** A node that stays for the next round may be empty once more. */
    double allowedNodeSeconds() {
        long emptyTimes = run.nodes().stream()
                .mapToLong(node -> 1
                        + batch.rounds().stream()
                                .skip(1)
                                .filter(round -> node.ordered() < round && round < node.ended())
                                .count())
                .sum();
        return FACTOR * ideal.nodeSeconds()
                + emptyTimes * (platform.keepEmptySeconds() + (batch.isStep() ? AFTER_PEAK_SECONDS : 0));
    }

    boolean isSlow() {
        return seconds() > allowedSeconds();
    }

    boolean isCostly() {
        return run.keepsNodes() || run.nodeSeconds() > allowedNodeSeconds();
    }

    /** Whether it got a node, although the first one meets the goal alone. */
    boolean ordersInVain() {
        return !run.nodes().isEmpty()
                && ideal.nodes().isEmpty()
                && idealSeconds() <= batch.sloWait().toSeconds();
    }

    /** As in {@code SLOW COSTLY}, or {@code met}. */
    String words() {
        List<String> misses = new ArrayList<>();
        if (run.lost() > 0) {
            misses.add("LOST");
        }
        if (isSlow()) {
            misses.add("SLOW");
        }
        if (isCostly() || ordersInVain()) {
            misses.add("COSTLY");
        }
        return misses.isEmpty() ? "met" : String.join(" ", misses);
    }
}
