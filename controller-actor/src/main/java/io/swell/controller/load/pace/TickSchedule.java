package io.swell.controller.load.pace;

import java.time.Duration;

/**
 * Schedules the cycles that the controller runs though nothing happens: when something is due, but at least a
 * control-loop interval after the last one, and at most {@link #LONGEST} intervals later, so that an unforeseen due
 * time is not missed for long. An idle controller hardly wakes.
 */
public final class TickSchedule {

    static final int LONGEST = 10;

    private final long intervalMicros;
    private long tickedMicros;
    private long setMicros = Long.MAX_VALUE;

    public TickSchedule(Duration interval, long nowMicros) {
        this.intervalMicros = interval.toNanos() / 1_000;
        this.tickedMicros = nowMicros;
    }

    public boolean isSet() {
        return setMicros != Long.MAX_VALUE;
    }

    /** Whether the timer must be set: it is not set, or too late. */
    public boolean mustBeSet(long dueMicros) {
        return timeFor(dueMicros) < setMicros;
    }

    /** Returns the time for the timer. */
    public long set(long dueMicros) {
        setMicros = timeFor(dueMicros);
        return setMicros;
    }

    /** How late the present tick is. */
    public long lateMicros(long nowMicros) {
        return isSet() ? Math.max(0, nowMicros - setMicros) : 0;
    }

    public void ticked(long nowMicros) {
        tickedMicros = nowMicros;
        setMicros = Long.MAX_VALUE;
    }

    private long timeFor(long dueMicros) {
        return Math.clamp(dueMicros, tickedMicros + intervalMicros, tickedMicros + LONGEST * intervalMicros);
    }
}
