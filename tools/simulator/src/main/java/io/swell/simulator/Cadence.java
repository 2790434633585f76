package io.swell.simulator;

import java.time.Duration;

/** The schedule of a simulated task that repeats at multiples of a period of whole microseconds. */
public final class Cadence {

    private final long periodMicros;
    private long dueMicros;
    private double dueAt;

    /** Due for the first time after one period. */
    public Cadence(Duration period) {
        this.periodMicros = period.toNanos() / 1_000;
        next();
    }

    /** When it is due, in seconds. */
    public double dueAt() {
        return dueAt;
    }

    /** Whether it is due now; if so, it is due again a period later. */
    public boolean strikes(double now) {
        if (now < dueAt) {
            return false;
        }
        next();
        return true;
    }

    /** Adding up seconds would accumulate rounding errors. */
    private void next() {
        dueMicros += periodMicros;
        dueAt = dueMicros / 1e6;
    }
}
