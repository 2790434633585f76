package io.swell.cli.table;

import io.swell.shared.input.WrittenNumber;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cell's number apart from its unit, as in {@code 0.072 s} or {@code 12 req/min}. Dashboards export values as they show them, and
 * choose the unit cell by cell.
 *
 * @param number the whole cell if it has no unit
 * @param seconds the unit of a duration, or the period of a rate; 0 without a unit
 */
record CellValue(String number, double seconds, boolean isRate) {

    private static final Pattern WITH_UNIT =
            Pattern.compile("(?<number>.*\\d)\\h*+(?<per>\\p{L}*+/|r(?:eq)?p|qp|op(?=s))?(?<unit>\\p{L}++)");

    static CellValue of(String cell) {
        boolean endsInLetter = !cell.isEmpty() && Character.isLetter(cell.charAt(cell.length() - 1));
        if (endsInLetter && cell.length() <= WrittenNumber.LONGEST) {
            Matcher parts = WITH_UNIT.matcher(cell.toLowerCase(Locale.ROOT));
            double seconds = parts.matches() ? TraceColumns.secondsOf(parts.group("unit")) : 0;
            if (seconds > 0) {
                return new CellValue(parts.group("number"), seconds, parts.group("per") != null);
            }
        }
        return new CellValue(cell, 0, false);
    }

    /**
     * The unit of a time in seconds.
     *
     * @param otherwise for a cell without one
     * @throws IllegalArgumentException if the cell is a rate; the message is the rule
     */
    double timeUnit(double otherwise) {
        if (isRate) {
            throw new IllegalArgumentException("must be a time");
        }
        return seconds > 0 ? seconds : otherwise;
    }
}
