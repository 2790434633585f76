package io.swell.shared.load;

import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.RUNNING;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The {@link LoadCounters} of one or several meters at an instant. Immutable. */
public final class LoadSnapshot {

    public static final LoadSnapshot ZERO = new LoadSnapshot();

    private final long[] values;

    /** @param values in the order of {@link LoadCounters}; missing ones are 0 */
    public LoadSnapshot(long... values) {
        this.values = Arrays.copyOf(values, LoadCounters.ALL);
    }

    public long get(int counter) {
        return values[counter];
    }

    public int queued() {
        return (int) values[QUEUED];
    }

    public int running() {
        return (int) values[RUNNING];
    }

    /** Queued plus running. */
    public int ongoing() {
        return queued() + running();
    }

    public LoadSnapshot plus(LoadSnapshot other) {
        LoadSnapshot sum = new LoadSnapshot();
        Arrays.setAll(sum.values, counter -> values[counter] + other.values[counter]);
        return sum;
    }

    /** The values of a handle that has ended: cumulative ones stay, present ones are 0. */
    public LoadSnapshot withoutCounts() {
        return plus(new LoadSnapshot(-queued(), -running()));
    }

    /** The values after a time without changes: integrals grow, counters stay. */
    public LoadSnapshot extrapolated(long micros) {
        return plus(new LoadSnapshot(0, 0, queued() * micros, running() * micros));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LoadSnapshot load && Arrays.equals(values, load.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return Arrays.toString(values);
    }
}
