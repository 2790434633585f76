package io.swell.cli.table;

import io.swell.cli.table.TraceColumns.Column;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads points in time: dates, or numbers from the start of the trace or from 1970. The column's name may end with the
 * unit of the numbers; otherwise they are dates such as 202401311817 if all of them can be, or else seconds, or milli-,
 * micro- or nanoseconds if seconds would be after the year 5000.
 */
final class TimeStyle {

    /** In seconds since 1970, in the year 5138. */
    private static final double FARTHEST = 1e11;

    /** In seconds; a longer time has no room in a number of nanoseconds. */
    private static final double LONGEST = 9e9;

    /** Seconds since 1970 have ten digits; a spreadsheet shows 1765980000072 as 1.76598E+12. */
    private static final double SHORTEST_EPOCH = 1e9;

    private static final int EPOCH_DIGITS = 10;

    /** The years 2000 and 2100 as day numbers of a spreadsheet, which counts from 1899-12-30. */
    private static final int DAY_2000 = 36_526;

    private static final int DAY_2100 = 73_051;

    private static final long SPREADSHEET_ORIGIN = TimeUnit.DAYS.toNanos(-25_569);

    private final String name;
    private final NumberStyle numbers;
    private final BigDecimal unit;
    private final DateStyle dates;
    private final boolean areDates;
    private final boolean mayBeDays;
    private final long origin;

    /** The style of these times. */
    TimeStyle(Column column, List<String> examples, NumberStyle numbers) {
        this.numbers = numbers;
        this.unit = BigDecimal.valueOf(column.seconds() > 0 ? column.seconds() : 1);
        this.name = column.name();
        this.dates = DateStyle.of(column, examples);
        this.areDates = !examples.isEmpty()
                && (numbers.isNumber(examples.getFirst())
                        ? column.unit().isEmpty()
                                && examples.stream().filter(numbers::isNumber).allMatch(dates::isDate)
                        : examples.getFirst().indexOf(':') >= 0 || dates.isDate(examples.getFirst()));
        this.mayBeDays = column.unit().isEmpty()
                && examples.stream().limit(1).anyMatch(example -> example.matches("[345]\\d{4}[.,]\\d{5,}"));
        boolean areSpreadsheetDays = column.unit().startsWith("day")
                && examples.stream()
                        .limit(1)
                        .anyMatch(text -> numbers.isNumber(text)
                                && isSpreadsheetDay(numbers.parse(text).doubleValue()));
        this.origin = areSpreadsheetDays ? SPREADSHEET_ORIGIN : 0;
    }

    /** Whether a spreadsheet may mean a date of this century by this number. */
    static boolean isSpreadsheetDay(double number) {
        return number >= DAY_2000 && number < DAY_2100;
    }

    /**
     * In nanoseconds, exactly; only the difference between two of them means anything.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is the rule
     */
    long nanos(String text) {
        if (mayBeDays) {
            throw new IllegalArgumentException("may count seconds or, as Excel does, days; --column time_s=" + name
                    + " or time_days=" + name + " says which");
        }
        return areDates ? dates.nanos(text) : origin + number(text);
    }

    private long number(String text) {
        CellValue cell = CellValue.of(text);
        BigDecimal time =
                numbers.parse(cell.number()).multiply(cell.seconds() > 0 ? BigDecimal.valueOf(cell.timeUnit(0)) : unit);
        double seconds = time.doubleValue();
        boolean isShortened = time.scale() < 0 && time.precision() < EPOCH_DIGITS;
        for (; seconds >= FARTHEST && seconds < Double.POSITIVE_INFINITY; seconds /= 1e3) {
            time = time.scaleByPowerOfTen(-3);
        }
        if (!(seconds >= 0 && seconds <= LONGEST)) {
            throw new IllegalArgumentException("must be a time, at least 0");
        }
        if (seconds >= SHORTEST_EPOCH && isShortened) {
            throw new IllegalArgumentException("must have all of its digits, which a spreadsheet may have left out");
        }
        // a number near 0 may have a huge exponent
        return seconds < 1e-9
                ? 0
                : time.scaleByPowerOfTen(9).setScale(0, RoundingMode.HALF_UP).longValue();
    }
}
