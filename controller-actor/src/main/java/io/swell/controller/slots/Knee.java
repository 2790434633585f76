package io.swell.controller.slots;

import io.swell.controller.bottleneck.Window;

/**
 * Estimates the concurrency beyond which a replica's calls only wait for each other, such as the size of its connection pool. By Little's
 * law, that is the highest recent throughput of a replica times the usual time of a call.
 */
final class Knee {

    private static final double HALF_LIFE_SECONDS = 4 * 3_600;

    /** Throughput is a mean over so many answers. The highest of many noisier means would be far too high. */
    private static final double MEAN_ANSWERS = 1_000;

    private double answers;
    private double replicaSeconds;
    private double calls;

    void observe(Window window, int replicas, double usualSeconds) {
        double kept = Math.exp(-window.answers() / MEAN_ANSWERS);
        answers = kept * answers + (double) window.answers();
        replicaSeconds = kept * replicaSeconds + replicas * window.seconds();
        if (answers >= MEAN_ANSWERS / 2) {
            boolean isBusy = window.atOnce() / replicas > calls / 2; // a quiet night says nothing about the knee
            double remembered = isBusy ? calls * Math.pow(0.5, window.seconds() / HALF_LIFE_SECONDS) : calls;
            calls = Math.max(remembered, answers / replicaSeconds * usualSeconds);
        }
    }

    /** Of one replica; infinite until enough calls have ended. */
    double calls() {
        return calls == 0 ? Double.POSITIVE_INFINITY : calls;
    }

    /** The slots that give the full throughput. The knee is a little too low, since the usual time is the lowest of many means. */
    double slots() {
        return Math.ceil(1.1 * calls());
    }
}
