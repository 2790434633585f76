package io.swell.controller.decision;

import io.swell.controller.autoscaling.Observation;
import io.swell.shared.config.AggregationFunction;
import io.swell.shared.config.AutoscalingConfig;

/**
 * Computes a deployment's mean load over the look-back period, from samples of the load's cumulative integral (request-microseconds).
 * Mean load over {@code [now - L, now]} is {@code (I(now) - I(now - L)) / L}; at the far edge {@code I} is interpolated between the
 * two samples around it, in whole request-microseconds, so that a constant load gives exactly itself.
 *
 * <p>Samples are at least {@code L / 64} apart; earlier ones are skipped, since each read brings its own {@code (now,
 * integral)} and the near edge is always exact. The far edge is exact where the load was constant between two samples,
 * and otherwise wrong by no more than {@code gap / 4L} of the highest load. The 64 {@link WindowBuckets} between 65 samples
 * suffice, which bounds the memory.
 *
 * <p>Maximum and minimum are over <em>buckets</em>: the periods between neighbouring samples, each at least {@code L /
 * 64} long. The time since the last sample counts to the last bucket until it is as long.
 *
 * <p>Late reports may correct the integral a little downwards; no mean becomes negative by that.
 */
final class LookBackWindow {

    /** Share of a load by which reports that arrive some milliseconds early or late change its mean. */
    private static final double JITTER = 1e-3;

    private final AggregationFunction function;
    private final long lookBackMicros;
    private final long spacingMicros;
    /** The periods from the first sample to the last. */
    private final WindowBuckets buckets = new WindowBuckets();

    private boolean hasSamples;
    private long firstMicros;
    private long firstIntegral;
    private long lastMicros;
    private long lastIntegral;

    /**
     * The window as numbers.
     *
     * @param ongoing requests, as one number
     * @param watchedMicros how much of the look-back period was watched
     * @param isSteady whether the number stays the same while the load does
     */
    record Reading(double ongoing, long watchedMicros, boolean isSteady) {}

    LookBackWindow(AggregationFunction function, long lookBackMicros) {
        this.function = function;
        this.lookBackMicros = lookBackMicros;
        this.spacingMicros = Math.max(1, (lookBackMicros + WindowBuckets.CAPACITY - 1) / WindowBuckets.CAPACITY);
    }

    static LookBackWindow of(AutoscalingConfig config) {
        return new LookBackWindow(config.aggregationFunction(), DecisionRules.micros(config.lookBackPeriod()));
    }

    /** The same past seen through another window. */
    LookBackWindow seenThrough(LookBackWindow other) {
        long micros = firstMicros;
        long integral = firstIntegral;
        for (int i = 0; i < buckets.size(); i++) {
            other.sample(micros, integral);
            micros += buckets.micros(i);
            integral += buckets.growth(i);
        }
        if (hasSamples) {
            other.sample(lastMicros, lastIntegral);
        }
        return other;
    }

    /**
     * Takes in the integral at an instant. When a report changes the integral, the value <em>before</em> it must be
     * sampled: then its correction counts as recent and is not spread over the time since the last sample.
     */
    void sample(long nowMicros, long integralMicros) {
        if (!hasSamples) {
            hasSamples = true;
            firstMicros = nowMicros;
            firstIntegral = integralMicros;
        } else if (nowMicros - lastMicros < spacingMicros) {
            return;
        } else {
            forgetBefore(nowMicros - lookBackMicros);
            buckets.add(nowMicros - lastMicros, integralMicros - lastIntegral);
        }
        lastMicros = nowMicros;
        lastIntegral = integralMicros;
    }

    /** After a sample, further ones are ignored until then. */
    long nextSampleMicros() {
        return lastMicros + spacingMicros;
    }

    long lookBackMicros() {
        return lookBackMicros;
    }

    /**
     * Whether the load was the same between all samples. Then the value stays the same while the load does, and the
     * deployment need not be evaluated. An equal mean is not enough: it may be chance.
     */
    boolean isConstant(Observation seen) {
        if (hasSamples && !isAt(seen.ongoing(), seen.nowMicros() - lastMicros, seen.integralMicros() - lastIntegral)) {
            return false;
        }
        for (int i = buckets.size() - 1; i >= 0; i--) {
            if (!isAt(seen.ongoing(), buckets.micros(i), buckets.growth(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAt(double ongoing, long micros, long growth) {
        return Math.abs(growth - ongoing * micros) <= 1;
    }

    /** How much of the look-back period was watched until {@code nowMicros}. */
    long watchedMicros(long nowMicros) {
        return hasSamples ? Math.clamp(nowMicros - firstMicros, 0, lookBackMicros) : 0;
    }

    /** Reads the window. */
    Reading read(Observation seen) {
        double mean = value(seen.nowMicros(), seen.integralMicros(), seen.ongoing());
        return new Reading(steadied(mean, seen.ongoing()), watchedMicros(seen.nowMicros()), isConstant(seen));
    }

    /**
     * A mean that differs from the present load by no more than jitter is the present load. Otherwise one replica more would
     * be wanted now and then where the load is an exact multiple of what a replica serves.
     */
    static double steadied(double mean, double live) {
        return Math.abs(mean - live) <= JITTER * live ? live : mean;
    }

    /**
     * The window as one number.
     *
     * @param live ongoing requests at {@code nowMicros}; the answer if there is no earlier sample
     */
    double value(long nowMicros, long integralMicros, double live) {
        long edge = nowMicros - lookBackMicros;
        forgetBefore(edge);
        if (!hasSamples || nowMicros <= firstMicros) {
            return live;
        }
        return function == AggregationFunction.MEAN
                ? mean(edge, nowMicros, integralMicros)
                : extreme(nowMicros, integralMicros, function == AggregationFunction.MAX);
    }

    private double mean(long edge, long nowMicros, long integralMicros) {
        long growth = integralMicros - firstIntegral;
        if (edge <= firstMicros) {
            return rate(nowMicros - firstMicros, growth);
        }
        long oldestMicros = buckets.size() > 0 ? buckets.micros(0) : nowMicros - firstMicros;
        long oldestGrowth = buckets.size() > 0 ? buckets.growth(0) : growth;
        double ongoingAtEdge = (double) oldestGrowth / oldestMicros;
        long fromEdge = (long) Math.rint(ongoingAtEdge * (firstMicros + oldestMicros - edge));
        return rate(lookBackMicros, growth - oldestGrowth + fromEdge);
    }

    private double extreme(long nowMicros, long integralMicros, boolean highest) {
        int whole = buckets.size();
        long micros = nowMicros - lastMicros;
        long growth = integralMicros - lastIntegral;
        if (whole > 0 && micros < spacingMicros) {
            whole--;
            micros += buckets.micros(whole);
            growth += buckets.growth(whole);
        }
        double found = rate(micros, growth);
        for (int i = 0; i < whole; i++) {
            // A division for each bucket would take most of a decision's time.
            double excess = buckets.growth(i) - found * buckets.micros(i);
            if (highest ? excess > 0 : excess < 0) {
                found = rate(buckets.micros(i), buckets.growth(i));
            }
        }
        return found;
    }

    private static double rate(long micros, long integralMicros) {
        return integralMicros <= 0 ? 0 : integralMicros / (double) micros;
    }

    /** Keeps one sample at the edge or before it, for the interpolation. */
    private void forgetBefore(long edge) {
        while (buckets.size() > 0 && firstMicros + buckets.micros(0) <= edge) {
            firstMicros += buckets.micros(0);
            firstIntegral += buckets.growth(0);
            buckets.removeOldest();
        }
    }
}
