package io.swell.bench.quality;

import java.util.stream.DoubleStream;

/** The distribution of a figure over many cells. Without cells, its median, quantiles, maximum and shares are NaN. */
public final class Ratios {

    private final double[] sorted;

    private Ratios(double[] sorted) {
        this.sorted = sorted;
    }

    static Ratios of(DoubleStream figures) {
        return new Ratios(figures.sorted().toArray());
    }

    public int count() {
        return sorted.length;
    }

    /** The middle figure, or the mean of the two in the middle. */
    public double median() {
        int middle = sorted.length / 2;
        return sorted.length == 0
                ? Double.NaN
                : sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /**
     * The smallest figure that at least this share of all figures does not exceed.
     *
     * @param share above 0, at most 1
     */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * sorted.length - 1e-9);
        return sorted.length == 0 ? Double.NaN : sorted[Math.max(1, rank) - 1];
    }

    public double max() {
        return quantile(1);
    }
}
