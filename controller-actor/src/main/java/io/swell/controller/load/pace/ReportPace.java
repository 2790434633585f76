package io.swell.controller.load.pace;

import java.time.Duration;

/**
 * Decides how often processes may report, by how late the controller is.
 *
 * <p>The lag is how long a message waits in the controller's mailbox. When it stays above a tenth of the interval for a
 * whole interval, the interval is doubled, up to {@link #WIDEST} times the configured one. A single long wait changes
 * nothing: after a garbage collection or a take-over, the mailbox empties by itself. When the lag falls below a
 * hundredth, the interval is halved again.
 *
 * <p>Changes are at least an interval apart, since processes learn of a change with their next acknowledgement. Reports
 * never queue up: processes merge those that they cannot send yet.
 */
public final class ReportPace {

    static final int WIDEST = 16;

    private static final long NOT_LATE = Long.MAX_VALUE;

    private long baseMicros;
    private long intervalMicros;
    private long steppedMicros;
    private long lagMicros;
    private long lateSinceMicros = NOT_LATE;

    public ReportPace(Duration interval, long nowMicros) {
        this.baseMicros = interval.toNanos() / 1_000;
        this.intervalMicros = baseMicros;
        this.steppedMicros = nowMicros;
    }

    /** Notes how long a message has waited. */
    public void waited(long waitMicros, long nowMicros) {
        lagMicros = waitMicros;
        lateSinceMicros = waitMicros > intervalMicros / 10 ? Math.min(lateSinceMicros, nowMicros) : NOT_LATE;
        if (nowMicros - steppedMicros < intervalMicros) {
            return;
        }
        if (lateSinceMicros <= nowMicros - intervalMicros && intervalMicros < WIDEST * baseMicros) {
            step(intervalMicros * 2, nowMicros);
        } else if (waitMicros < intervalMicros / 100 && intervalMicros > baseMicros) {
            step(intervalMicros / 2, nowMicros);
        }
    }

    /** Sets the interval at which processes report while the controller keeps up. */
    public void setInterval(Duration interval, long nowMicros) {
        baseMicros = interval.toNanos() / 1_000;
        step(baseMicros, nowMicros);
    }

    public Duration interval() {
        return Duration.ofNanos(intervalMicros * 1_000);
    }

    public long intervalMicros() {
        return intervalMicros;
    }

    public long lagMicros() {
        return lagMicros;
    }

    /** Whether the known load is older than it seems: then no replica may be removed. */
    public boolean isLagging() {
        return lagMicros > baseMicros;
    }

    /** How long a process may be silent: longer if it must report less often. */
    public long expiryMicros(Duration configured) {
        return configured.toNanos() / 1_000 * (intervalMicros / baseMicros);
    }

    private void step(long micros, long nowMicros) {
        intervalMicros = micros;
        steppedMicros = nowMicros;
    }
}
