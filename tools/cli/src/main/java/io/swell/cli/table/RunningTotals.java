package io.swell.cli.table;

/** Interprets the readings of a request counter, which only grows and restarts from 0 with its server. */
final class RunningTotals {

    /** Measured counts do not grow so many times in a row. */
    private static final int RISES_PER_RESTART = 20;

    private RunningTotals() {}

    /** Whether sorted rows look like such readings. */
    static boolean areLikely(TimedNumbers rows) {
        int rises = 0;
        int falls = 0;
        for (int i = 1; i < rows.size(); i++) {
            double before = rows.number(i - 1);
            if (rows.number(i) > before) {
                rises++;
            } else if (rows.number(i) < before / 2) {
                falls++;
            } else if (rows.number(i) < before) {
                return false;
            }
        }
        return rises >= RISES_PER_RESTART * (falls + 1) && !rows.hasRepeatedTimes();
    }

    /**
     * The requests between readings, on the same scale of time. Those of missed readings are shared among their steps.
     *
     * @param step usual distance of rows, in nanoseconds
     */
    static TimedNumbers increases(TimedNumbers rows, double step, long most) {
        TimedNumbers counts = new TimedNumbers(most);
        int last = 0;
        for (int i = 1; i < rows.size(); i++) {
            if (rows.number(i) == 0 && rows.number(last) > 0) {
                continue; // an empty cell or a restart; the next reading tells which
            }
            double increase = rows.number(i) - (rows.number(i) < rows.number(last) ? 0 : rows.number(last));
            double length = rows.nanos(i) - rows.nanos(last);
            long steps = Math.max(1, Math.round(length / step));
            for (long part = 0; part < steps && counts.count() < most; part++) {
                counts.add(rows.nanos(last) + part * length / steps, increase / steps);
            }
            last = i;
        }
        return counts;
    }
}
