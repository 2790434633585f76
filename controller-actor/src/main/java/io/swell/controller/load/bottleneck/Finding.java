package io.swell.controller.load.bottleneck;

import io.swell.controller.load.throughput.ThroughputWindow;

/**
 * The measurements that show a bottleneck: with more concurrency, each request took longer.
 *
 * @param fewer a time with fewer requests at once
 * @param more a time with more
 */
public record Finding(ThroughputWindow fewer, ThroughputWindow more) {

    /** Fewer requests at once, by less than this factor, are no comparison. */
    static final double LEAST_RISE = 1.5;

    /** Requests that take so many times as long have met a bottleneck, however many more there are. */
    static final double CLEAR_SLOWDOWN = 3;

    /** Standard errors by which a slowdown must exceed its threshold. */
    private static final double CERTAINTY = 3;

    /** How many times as long requests took. */
    public double slowdown() {
        return more.work() / fewer.work();
    }

    double rise() {
        return more.atOnce() / fewer.atOnce();
    }

    /** The requests at once that give the higher rate if none is slowed down. */
    double knee() {
        return Math.max(more.rate(), fewer.rate()) * fewer.work();
    }

    /** Whether most of the rise went into time and not into answers, beyond what chance explains. */
    boolean isCertain(double leastSlowdown) {
        double threshold = Math.max(leastSlowdown, threshold());
        return rise() >= LEAST_RISE && slowdown() >= threshold * Math.exp(CERTAINTY * fewer.noise(more));
    }

    /** Weaker than {@link #isCertain}, so that a finding does not come and go. */
    boolean isLikely() {
        return rise() >= LEAST_RISE && slowdown() >= threshold();
    }

    private double threshold() {
        return Math.min(CLEAR_SLOWDOWN, Math.pow(rise(), 0.6));
    }
}
