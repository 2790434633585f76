package io.swell.cli.table;

import io.swell.cli.table.TraceColumns.Column;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads dates and times in ISO 8601, and in formats of spreadsheets and logs such as {@code 16.11.2023 18:17:03},
 * {@code 16/Nov/2023:18:17:03 +0000}, {@code Nov 16, 2023 @ 18:17:03.979} or {@code 20231116181703}.
 */
final class DateStyle {

    /** Endings of column names for the order of day and month. */
    private static final String DAY_FIRST = "dmy";

    private static final String MONTH_FIRST = "mdy";

    private static final Pattern CLOCK = Pattern.compile(
            "(?:(?<=\\d)T)?(?<!\\d)(?<hour>\\d{1,2}):(?<minute>\\d{2})(?::(?<second>\\d{2})(?:[.,](?<fraction>\\d{1,9})\\d*)?)?"
                    + "\\s*(?<half>[AP]M)?\\s*(?:Z|(?<zone>[+-]\\d{2}(?::?\\d{2})?))?",
            Pattern.CASE_INSENSITIVE);

    /** From 1900 to 2099, so that few other numbers look like it. */
    private static final Pattern DIGITS =
            Pattern.compile("((?:19|20)\\d{2})(\\d{2})(\\d{2})(?:([01]\\d|2[0-3])([0-5]\\d)([0-5]\\d)?)?");

    private static final Pattern AMBIGUOUS = Pattern.compile("(\\d{1,2})[/-](\\d{1,2})[/-]\\d{4}.*");
    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final Set<String> IGNORED =
            Set.of("", "utc", "gmt", "mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final long DAY = TimeUnit.DAYS.toNanos(1);

    private final String name;
    private final String order;

    /** Cache, since rows of one day follow each other. */
    private String lastDate = "";

    private long lastDay;

    /** Time of the previous row, for tables without dates. */
    private long lastClock = Long.MIN_VALUE;

    /** The order does not matter for a single day. */
    private String onlyDate = "";

    private DateStyle(String name, String order) {
        this.name = name;
        this.order = order;
    }

    /**
     * The style of these dates.
     *
     * @param column its name may end with the order of day and month
     */
    static DateStyle of(Column column, List<String> examples) {
        if (isOrder(column.unit())) {
            return new DateStyle(column.name(), column.unit());
        }
        for (String example : examples) {
            Matcher date = AMBIGUOUS.matcher(example);
            if (date.matches() && Integer.parseInt(date.group(1)) > 12) {
                return new DateStyle(column.name(), DAY_FIRST);
            }
            if (date.matches() && Integer.parseInt(date.group(2)) > 12) {
                return new DateStyle(column.name(), MONTH_FIRST);
            }
        }
        return new DateStyle(column.name(), "");
    }

    /** Whether a column's name has an ending for the order of day and month. */
    static boolean isOrder(String unit) {
        return unit.equals(DAY_FIRST) || unit.equals(MONTH_FIRST);
    }

    /** Whether the text is a point in time. */
    boolean isDate(String text) {
        try {
            nanos(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /**
     * Reads a point in time, in nanoseconds since 1970. The default zone is UTC; the default date is the first day.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is the rule
     */
    long nanos(String written) {
        String text = separated(written);
        Matcher clock = CLOCK.matcher(text);
        String date = text;
        long time = 0;
        try {
            if (clock.find()) {
                date = text.substring(0, clock.start()) + " " + text.substring(clock.end());
                time = time(clock);
            }
            if (!date.equals(lastDate)) {
                lastDay = day(date);
                lastDate = date;
            }
            return date.isBlank() ? nearLast(time) : Math.addExact(Math.multiplyExact(lastDay, DAY), time);
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("must be a date and time, such as 2024-01-31T18:17:03.5Z", e);
        }
    }

    /** Separates the parts of a date that is digits alone, such as 202311161817. */
    private static String separated(String text) {
        Matcher digits = DIGITS.matcher(text);
        if (!digits.matches()) {
            return text;
        }
        String date = digits.group(1) + "-" + digits.group(2) + "-" + digits.group(3);
        String minute = digits.group(4) == null ? "" : " " + digits.group(4) + ":" + digits.group(5);
        return date + minute + (digits.group(6) == null ? "" : ":" + digits.group(6));
    }

    /** Without dates, successive rows are less than half a day apart, also across midnight. */
    private long nearLast(long time) {
        lastClock = lastClock == Long.MIN_VALUE ? time : time + DAY * Math.round((lastClock - time) / (double) DAY);
        return lastClock;
    }

    private static long time(Matcher clock) {
        long hour = number(clock, "hour");
        if (clock.group("half") != null) {
            hour = hour % 12 + (clock.group("half").toLowerCase(Locale.ROOT).equals("pm") ? 12 : 0);
        }
        String fraction = clock.group("fraction") == null ? "" : clock.group("fraction");
        long seconds = (hour * 60 + number(clock, "minute")) * 60 + number(clock, "second") - zone(clock);
        return TimeUnit.SECONDS.toNanos(seconds) + Long.parseLong((fraction + "000000000").substring(0, 9));
    }

    /** In seconds east of Greenwich. */
    private static long zone(Matcher clock) {
        String zone = clock.group("zone") == null ? "+00" : clock.group("zone").replace(":", "");
        int hours = Integer.parseInt(zone.substring(0, 3));
        int minutes = zone.length() > 3 ? Integer.parseInt(zone.charAt(0) + zone.substring(3)) : 0;
        return hours * 3_600L + minutes * 60L;
    }

    private static long number(Matcher clock, String group) {
        return clock.group(group) == null ? 0 : Long.parseLong(clock.group(group));
    }

    /** Days since 1970, or as many days as are written. */
    private long day(String text) {
        List<String> words = Arrays.stream(text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !IGNORED.contains(word))
                .toList();
        if (words.isEmpty()) {
            return 0;
        }
        if (words.size() == 2 && words.get(1).startsWith("day")) {
            return Long.parseLong(words.getFirst()); // "2 days 18:17:03", as pandas writes durations
        }
        if (words.size() != 3) {
            throw new DateTimeException("not a date");
        }
        boolean isYearFirst = words.getFirst().length() == 4;
        boolean isMonthFirst =
                !isYearFirst && (isMonth(words.getFirst()) || (!isMonth(words.get(1)) && isMonthFirst(text)));
        return LocalDate.of(
                        year(words.get(isYearFirst ? 0 : 2)),
                        month(words.get(isMonthFirst ? 0 : 1)),
                        Integer.parseInt(words.get(isYearFirst ? 2 : isMonthFirst ? 1 : 0)))
                .toEpochDay();
    }

    private boolean isMonthFirst(String date) {
        if (date.contains(".") || !order.isEmpty()) {
            return order.equals(MONTH_FIRST);
        }
        onlyDate = onlyDate.isEmpty() ? date : onlyDate;
        if (!date.equals(onlyDate)) {
            throw new IllegalArgumentException("may begin with the day or with the month; --column time_" + DAY_FIRST
                    + "=" + name + " or time_" + MONTH_FIRST + "=" + name + " says which");
        }
        return false;
    }

    private static boolean isMonth(String word) {
        return Character.isLetter(word.charAt(0));
    }

    private static int year(String word) {
        if (word.length() != 4) {
            throw new DateTimeException("not a year");
        }
        return Integer.parseInt(word);
    }

    private static int month(String word) {
        return isMonth(word)
                ? 1 + MONTHS.indexOf(word.substring(0, Math.min(3, word.length())))
                : Integer.parseInt(word);
    }
}
