package io.swell.shared.load;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.RUNNING;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

/** A mutable {@link LoadSnapshot}, to add up thousands of meters without creating objects. One thread only. */
public final class LoadSum {

    private final long[] values = new long[LoadCounters.ALL];

    /** A meter copies its counters here, and has them added if the copy is consistent. */
    final long[] reading = new long[LoadCounters.ALL];

    /** Resets the sum to a start value. */
    public LoadSum set(LoadSnapshot start) {
        for (int counter = 0; counter < LoadCounters.ALL; counter++) {
            values[counter] = start.get(counter);
        }
        return this;
    }

    void addReading() {
        for (int counter = 0; counter < LoadCounters.ALL; counter++) {
            values[counter] += reading[counter];
        }
    }

    /** Whether nothing has happened since {@code earlier}, except that time has passed. */
    public boolean continues(LoadSnapshot earlier, long micros) {
        for (int counter = ARRIVALS; counter < LoadCounters.REPORTED; counter++) {
            if (values[counter] != earlier.get(counter)) {
                return false;
            }
        }
        return values[QUEUED] == earlier.queued()
                && values[RUNNING] == earlier.running()
                && values[QUEUED_MICROS] == earlier.get(QUEUED_MICROS) + earlier.queued() * micros
                && values[RUNNING_MICROS] == earlier.get(RUNNING_MICROS) + earlier.running() * micros;
    }

    /** The present values. */
    public LoadSnapshot snapshot() {
        return new LoadSnapshot(values);
    }
}
