package io.swell.controller.status.history;

/**
 * Divides time into the periods in which arrivals are counted. Counters change only with load reports, so a period ends with
 * a report: otherwise requests would be spread into a second before the first of them came.
 *
 * <p>Rounds of reports follow the controller's monotonic clock. Its whole seconds are mapped to whole seconds of wall time.
 */
public final class ArrivalPeriods {

    /** A report this near to a whole second counts as on it. */
    private static final long JITTER_MILLIS = 60;

    /** An urgent report after this part of a second replaces that of the next round, so it ends a period too. */
    private static final long LAST_QUARTER_MILLIS = 750;

    private final long offsetMillis;
    private long endMillis;

    /** @param wallOffsetMicros microseconds since 1970 less those of monotonic time */
    public ArrivalPeriods(long wallOffsetMicros, long nowMicros) {
        this.offsetMillis = Math.round(wallOffsetMicros / 1e6) * 1_000;
        this.endMillis = millis(nowMicros);
    }

    /** End of the last period, in milliseconds since 1970. */
    public long endMillis() {
        return endMillis;
    }

    /** Whether a period ends if all processes have reported at this time or later. */
    public boolean endsAt(long reportedMicros) {
        return number(millis(reportedMicros)) > number(endMillis);
    }

    public void end(long reportedMicros) {
        endMillis = millis(reportedMicros);
    }

    private long millis(long micros) {
        long millis = offsetMillis + Math.floorDiv(micros, 1_000);
        long whole = Math.round(millis / 1e3) * 1_000;
        return Math.abs(millis - whole) <= JITTER_MILLIS ? whole : millis;
    }

    private static long number(long millis) {
        return millis / 1_000 * 2 + (millis % 1_000 > LAST_QUARTER_MILLIS ? 1 : 0);
    }
}
