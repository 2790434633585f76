package io.swell.shared.input;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations in configurations, on the command line and over HTTP: {@code 10m}, {@code 10 minutes}, {@code 1h30m}
 * or {@code PT10M}. Only 0 goes without a unit.
 */
public final class WrittenDuration {

    private static final Pattern TERM = Pattern.compile("\\s*(\\d{1,15}(?:\\.\\d{1,9})?)\\s*(\\p{L}+)");
    private static final Pattern ZERO = Pattern.compile("0{1,15}(?:\\.0{1,9})?");
    private static final Pattern ISO_WEEKS = Pattern.compile("p(\\d{1,15})w");

    private static final BigInteger LONGEST_NANOS = BigInteger.valueOf(Long.MAX_VALUE);
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    /** In nanoseconds. */
    private static final Map<String, BigDecimal> UNITS = new HashMap<>();

    static {
        unit(1, "ns", "nano", "nanos", "nanosecond", "nanoseconds");
        unit(1_000, "us", "µs", "micro", "micros", "microsecond", "microseconds");
        unit(1_000_000, "ms", "milli", "millis", "millisecond", "milliseconds");
        long second = 1_000_000_000;
        unit(second, "s", "sec", "secs", "second", "seconds");
        unit(60 * second, "m", "min", "mins", "minute", "minutes");
        unit(3_600 * second, "h", "hr", "hrs", "hour", "hours");
        unit(86_400 * second, "d", "day", "days");
        unit(7 * 86_400 * second, "w", "week", "weeks");
    }

    private static void unit(long nanos, String... names) {
        for (String name : names) {
            UNITS.put(name, BigDecimal.valueOf(nanos));
        }
    }

    private WrittenDuration() {}

    /** The duration, at most some 292 years; empty if the text is none. */
    public static Optional<Duration> parse(String text) {
        String stripped = text.strip().toLowerCase(Locale.ROOT);
        if (ZERO.matcher(stripped).matches()) {
            return Optional.of(Duration.ZERO);
        }
        return stripped.startsWith("p") ? iso(stripped) : sum(stripped);
    }

    private static Optional<Duration> sum(String text) {
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher term = TERM.matcher(text);
        int end = 0;
        for (; term.region(end, text.length()).lookingAt(); end = term.end()) {
            BigDecimal unit = UNITS.get(term.group(2));
            if (unit == null) {
                return Optional.empty();
            }
            nanos = nanos.add(new BigDecimal(term.group(1)).multiply(unit));
        }
        return end > 0 && end == text.length() ? Optional.of(ofNanos(nanos)) : Optional.empty();
    }

    private static Optional<Duration> iso(String text) {
        Matcher weeks = ISO_WEEKS.matcher(text);
        if (weeks.matches()) {
            return sum(weeks.group(1) + "w");
        }
        try {
            return Optional.of(Duration.parse(text))
                    .filter(duration -> !duration.isNegative())
                    .map(duration -> duration.compareTo(LONGEST) < 0 ? duration : LONGEST);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static Duration ofNanos(BigDecimal nanos) {
        return Duration.ofNanos(nanos.toBigInteger().min(LONGEST_NANOS).longValueExact());
    }
}
