package io.swell.cli.table;

import io.swell.simulator.trace.ServiceLaw;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Turns rows that give a number of requests into single requests with arrival times. A row is valid until the next one, but at most
 * for the usual distance of rows, so that gaps in the table are gaps in the load. Within that time requests arrive at random and
 * independently.
 */
final class CountedRequests {

    private static final double SECOND = 1e9;
    private static final double MILLISECOND = 1e6;

    private final TimedNumbers rows;
    private final double step;
    private final double rateUnit;

    /**
     * Prepares the rows.
     *
     * @param rows at least one, sorted
     * @param step in nanoseconds
     * @param rateUnit 0 if rows are numbers of requests; otherwise the unit of their rates, in nanoseconds
     */
    CountedRequests(TimedNumbers rows, double step, double rateUnit) {
        this.rows = rows;
        this.step = step;
        this.rateUnit = rateUnit;
    }

    /**
     * The usual distance of rows, in nanoseconds. Distances are compared in whole seconds or milliseconds, since clocks
     * are not exact.
     */
    static double step(TimedNumbers rows) {
        Map<Double, Integer> distances = new HashMap<>();
        for (int i = 1; i < rows.size(); i++) {
            double distance = rows.nanos(i) - rows.nanos(i - 1);
            double unit = distance >= SECOND ? SECOND : MILLISECOND;
            if (distance > 0) {
                distances.merge(Math.max(unit, Math.rint(distance / unit) * unit), 1, Integer::sum);
            }
        }
        return distances.entrySet().stream()
                .min(Comparator.comparingInt((Map.Entry<Double, Integer> each) -> -each.getValue())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .orElse(SECOND);
    }

    /** The number of requests. */
    long total() {
        double total = 0;
        for (int i = 0; i < rows.size(); i++) {
            total += requests(i);
        }
        return Math.round(total);
    }

    /** The mean over all requests. */
    double mean(RowMeans means) {
        return IntStream.range(0, rows.size())
                        .mapToDouble(row -> requests(row) * means.of(rows, row))
                        .sum()
                / (double) total();
    }

    private double requests(int row) {
        return rateUnit == 0 ? rows.number(row) : rows.number(row) * length(row) / rateUnit;
    }

    private double length(int row) {
        int next = row + 1;
        while (next < rows.size() && rows.nanos(next) == rows.nanos(row)) {
            next++;
        }
        return next == rows.size() ? step : Math.min(step, rows.nanos(next) - rows.nanos(row));
    }

    /** The earliest time of a request. */
    double start() {
        int row = 0;
        while (row < rows.size() - 1 && requests(row) == 0) {
            row++;
        }
        return rows.nanos(row);
    }

    /**
     * Each request with its service time.
     *
     * @param means of the rows; empty for that of the law
     */
    void spread(TimedNumbers requests, ServiceLaw law, Optional<RowMeans> means, RandomGenerator random) {
        double owed = 0; // fractions of requests, which add up
        for (int i = 0; i < rows.size(); i++) {
            owed += requests(i);
            long count = Math.max(0, (long) Math.floor(owed + 0.5));
            owed -= count;
            double length = length(i);
            double mean =
                    means.isPresent() ? means.get().of(rows, i) : law.mean().orElseThrow();
            for (double offset : random.doubles(count).sorted().toArray()) {
                requests.add(rows.nanos(i) + offset * length, law.draw(mean, random));
            }
        }
    }
}
