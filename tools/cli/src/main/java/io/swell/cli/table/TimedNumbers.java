package io.swell.cli.table;

import io.swell.simulator.NumberColumn;
import io.swell.simulator.Trace;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Collects the timestamped values of a table, with times in nanoseconds from the first value. They may be added in any order and are
 * sorted by time. Beyond a limit they are only counted.
 */
final class TimedNumbers {

    /** In seconds: three years. */
    static final double LONGEST = 1e8;

    private static final double SECOND = 1e9;
    private static final double MINUTE = 60 * SECOND;

    private final NumberColumn times = new NumberColumn();
    private final NumberColumn numbers = new NumberColumn();
    private final long most;
    private long count;
    private long origin;
    private boolean isSorted = true;

    /** @param most limit */
    TimedNumbers(long most) {
        this.most = most;
    }

    /**
     * Adds a number.
     *
     * @param nanos since 1970 or any other time
     * @return false if it lies too far from the first
     */
    boolean add(long nanos, double number) {
        origin = count == 0 ? nanos : origin;
        add((double) (nanos - origin), number);
        return Math.abs(nanos - origin) <= LONGEST * SECOND;
    }

    /** Adds a number whose time is counted from the first already. */
    void add(double nanos, double number) {
        if (count++ < most) {
            isSorted &= times.size() == 0 || times.get(times.size() - 1) <= nanos;
            times.add(nanos);
            numbers.add(number);
        }
    }

    /** A time as counted from the first one, in milliseconds since the origin of the table, such as 1970. */
    long epochMillis(double nanos) {
        return Math.floorDiv(origin + (long) nanos, 1_000_000L);
    }

    /** Count of all numbers, including those beyond the limit. */
    long count() {
        return count;
    }

    int size() {
        return times.size();
    }

    double nanos(int index) {
        return times.get(index);
    }

    double number(int index) {
        return numbers.get(index);
    }

    /** Sorts them by time; the order of equal times stays. */
    TimedNumbers sorted() {
        if (!isSorted) {
            sort(0, size());
            isSorted = true;
        }
        return this;
    }

    /** Merge sort that only copies parts that are out of order, which are few in a log. */
    private void sort(int from, int to) {
        int middle = (from + to) >>> 1;
        if (middle == from) {
            return;
        }
        sort(from, middle);
        sort(middle, to);
        int left = from;
        while (left < middle && nanos(left) <= nanos(middle)) {
            left++;
        }
        merge(left, middle, to);
    }

    private void merge(int from, int middle, int to) {
        double[] leftTimes =
                IntStream.range(from, middle).mapToDouble(times::get).toArray();
        double[] leftNumbers =
                IntStream.range(from, middle).mapToDouble(numbers::get).toArray();
        int left = 0;
        int right = middle;
        for (int next = from; left < leftTimes.length; next++) {
            if (right < to && nanos(right) < leftTimes[left]) {
                set(next, nanos(right), number(right));
                right++;
            } else {
                set(next, leftTimes[left], leftNumbers[left]);
                left++;
            }
        }
    }

    /** Replaces an entry; the caller keeps the order. */
    void set(int index, double nanos, double number) {
        times.set(index, nanos);
        numbers.set(index, number);
    }

    /** Whether times count from 1970. */
    boolean hasDates() {
        return origin > LONGEST * SECOND;
    }

    /** Moves each time back by its number, in seconds: from the end of a request to its arrival. */
    void moveToArrivals() {
        for (int i = 0; i < size(); i++) {
            times.set(i, nanos(i) - number(i) * SECOND);
        }
        sort(0, size());
    }

    void replaceNumbers(DoubleSupplier others) {
        for (int i = 0; i < size(); i++) {
            numbers.set(i, others.getAsDouble());
        }
    }

    boolean hasFractions() {
        return IntStream.range(0, size()).anyMatch(i -> number(i) != Math.rint(number(i)));
    }

    /** Whether two numbers belong to one time; they must be sorted. */
    boolean hasRepeatedTimes() {
        return IntStream.range(1, size()).anyMatch(i -> nanos(i) == nanos(i - 1));
    }

    /**
     * Resolution of the clock, a second or a minute in nanoseconds, if several numbers have the same time because of it; 0 if
     * times are exact. Those that do not count from 1970 always are.
     */
    double tick() {
        double tick = hasDates() && hasRepeatedTimes() ? MINUTE : 0;
        for (int i = 0; i < size() && tick > 0; i++) {
            double time = origin % (long) MINUTE + nanos(i);
            tick = time % tick == 0 ? tick : time % SECOND == 0 ? SECOND : 0;
        }
        return tick;
    }

    /** Adds a random part of a tick to each time. */
    void spread(double tick, RandomGenerator random) {
        for (int i = 0; i < size(); i++) {
            times.set(i, nanos(i) + random.nextDouble() * tick);
        }
        sort(0, size());
    }

    /**
     * Converts these to requests, whose service times in seconds are the numbers. The trace takes over the columns: this
     * object must not be used any more.
     *
     * @param start when the trace begins
     */
    Trace toTrace(double start) {
        sorted();
        for (int i = 0; i < size(); i++) {
            times.set(i, (nanos(i) - start) / SECOND);
        }
        return Trace.of(times, numbers);
    }
}
