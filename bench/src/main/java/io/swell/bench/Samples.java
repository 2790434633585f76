package io.swell.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Repeated measurements of one figure in a benchmark. */
public final class Samples {

    private final List<Double> values = new ArrayList<>();

    public void add(double value) {
        values.add(value);
    }

    /** The samples, each reduced by {@code less}. */
    public Samples minus(double less) {
        Samples samples = new Samples();
        values.forEach(value -> samples.add(value - less));
        return samples;
    }

    public Samples times(double factor) {
        Samples samples = new Samples();
        values.forEach(value -> samples.add(value * factor));
        return samples;
    }

    /** Each sample divided by the other one of the same round. */
    public Samples dividedBy(Samples others) {
        Samples samples = new Samples();
        for (int i = 0; i < values.size(); i++) {
            samples.add(values.get(i) / others.values.get(i));
        }
        return samples;
    }

    public double median() {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    public double max() {
        return values.isEmpty() ? Double.NaN : Collections.max(values);
    }

    public double min() {
        return values.isEmpty() ? Double.NaN : Collections.min(values);
    }

    /** Median absolute deviation: the median distance of the samples from their median. */
    public double spread() {
        double median = median();
        Samples distances = new Samples();
        values.forEach(value -> distances.add(Math.abs(value - median)));
        return distances.median();
    }

    /** The median, and the range in brackets. */
    public String text(String format) {
        return String.format(Locale.ROOT, format + " [" + format + "–" + format + "]", median(), min(), max());
    }
}
