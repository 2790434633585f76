package io.swell.controller.decision;

import io.swell.controller.autoscaling.Observation;
import io.swell.shared.config.AggregationFunction;
import io.swell.shared.config.AutoscalingConfig;

/**
 * The load of one deployment over the look-back period, as samples of its cumulative integral (request-microseconds).
 * Mean load over {@code [now - L, now]} is {@code (I(now) - I(now - L)) / L}; at the far edge {@code I} is interpolated
 * between the two samples around it, in whole request-microseconds, so that a constant load gives exactly itself.
 *
 * <p>Samples are at least {@code L / 64} apart; earlier ones are skipped, since each read brings its own {@code (now,
 * integral)} and the near edge is always exact. The far edge is exact where the load was constant between two samples,
 * and otherwise wrong by no more than {@code gap / 4L} of the highest load. 65 samples suffice, which bounds the
 * memory: 1.1 KB.
 *
 * <p>Maximum and minimum are over <em>buckets</em>: the periods between neighbouring samples, each at least {@code L /
 * 64} long. The time since the last sample counts to the last bucket until it is as long.
 *
 * <p>Late reports may correct the integral a little downwards; no mean becomes negative by that.
 */
final class LookBackWindow {

    private static final int BUCKETS = 64;
    private static final int CAPACITY = BUCKETS + 1;

    /** Share of a load by which reports that arrive some milliseconds early or late change its mean. */
    private static final double JITTER = 1e-3;

    private final AggregationFunction function;
    private final long lookBackMicros;
    private final long spacingMicros;
    /** Of each sample, the oldest first. */
    private final long[] times = new long[CAPACITY];

    private final long[] integrals = new long[CAPACITY];
    private int size;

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
        this.spacingMicros = Math.max(1, (lookBackMicros + BUCKETS - 1) / BUCKETS);
    }

    static LookBackWindow of(AutoscalingConfig config) {
        return new LookBackWindow(config.aggregationFunction(), DecisionRules.micros(config.lookBackPeriod()));
    }

    /** The same past seen through another window. */
    LookBackWindow seenThrough(LookBackWindow other) {
        for (int i = 0; i < size; i++) {
            other.sample(times[i], integrals[i]);
        }
        return other;
    }

    /**
     * Takes in the integral at an instant. When a report changes the integral, the value <em>before</em> it must be
     * sampled: then its correction counts as recent and is not spread over the time since the last sample.
     */
    void sample(long nowMicros, long integralMicros) {
        if (size > 0 && nowMicros - times[size - 1] < spacingMicros) {
            return;
        }
        forgetBefore(nowMicros - lookBackMicros);
        times[size] = nowMicros;
        integrals[size] = integralMicros;
        size++;
    }

    long lookBackMicros() {
        return lookBackMicros;
    }

    /**
     * Whether the load was the same between all samples. Then the value stays the same while the load does, and the
     * deployment need not be evaluated. An equal mean is not enough: it may be chance.
     */
    boolean isConstant(Observation seen) {
        long until = seen.nowMicros();
        long integral = seen.integralMicros();
        for (int i = size - 1; i >= 0; i--) {
            if (Math.abs(integral - integrals[i] - seen.ongoing() * (until - times[i])) > 1) {
                return false;
            }
            until = times[i];
            integral = integrals[i];
        }
        return true;
    }

    /** How much of the look-back period was watched until {@code nowMicros}. */
    long watchedMicros(long nowMicros) {
        return size == 0 ? 0 : Math.max(0, Math.min(nowMicros - times[0], lookBackMicros));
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
        if (size == 0 || nowMicros <= times[0]) {
            return live;
        }
        return function == AggregationFunction.MEAN
                ? mean(edge, nowMicros, integralMicros)
                : extreme(nowMicros, integralMicros, function == AggregationFunction.MAX);
    }

    private double mean(long edge, long nowMicros, long integralMicros) {
        if (edge <= times[0]) {
            return rate(nowMicros - times[0], integralMicros - integrals[0]);
        }
        long afterMicros = size > 1 ? times[1] : nowMicros;
        long after = size > 1 ? integrals[1] : integralMicros;
        double ongoingAtEdge = (double) (after - integrals[0]) / (afterMicros - times[0]);
        long fromEdge = (long) Math.rint(ongoingAtEdge * (afterMicros - edge));
        return rate(lookBackMicros, integralMicros - after + fromEdge);
    }

    private double extreme(long nowMicros, long integralMicros, boolean highest) {
        int last = size - 1;
        if (last > 0 && nowMicros - times[last] < spacingMicros) {
            last--;
        }
        double found = rate(nowMicros - times[last], integralMicros - integrals[last]);
        for (int i = last; i > 0; i--) {
            double mean = rate(times[i] - times[i - 1], integrals[i] - integrals[i - 1]);
            found = highest ? Math.max(found, mean) : Math.min(found, mean);
        }
        return found;
    }

    private static double rate(long micros, long integralMicros) {
        return integralMicros <= 0 ? 0 : integralMicros / (double) micros;
    }

    /** Keeps one sample at the edge or before it, for the interpolation. */
    private void forgetBefore(long edge) {
        int gone = 0;
        while (gone + 1 < size && times[gone + 1] <= edge) {
            gone++;
        }
        if (gone > 0) {
            size -= gone;
            System.arraycopy(times, gone, times, 0, size);
            System.arraycopy(integrals, gone, integrals, 0, size);
        }
    }
}
