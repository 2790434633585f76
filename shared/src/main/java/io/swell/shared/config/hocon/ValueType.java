package io.swell.shared.config.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.input.WrittenNumber;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads one type of value. It is stricter than HOCON, which would read 3.7 replicas as 3, and 30 as 30 milliseconds
 * where users of Ray Serve mean seconds.
 *
 * @param rule for the value, in words
 * @param standIn replaces a value that cannot be read, so that the rest of its record is still checked; valid under
 *     every rule about it alone, and never returned
 * @param parse throws IllegalArgumentException, ArithmeticException or ConfigException on anything else
 */
public record ValueType<T>(String rule, T standIn, Function<ConfigValue, T> parse) {

    public static final ValueType<Integer> WHOLE_NUMBER =
            new ValueType<>("must be a whole number", 1, value -> number(value).intValueExact());

    public static final ValueType<Double> NUMBER =
            new ValueType<>("must be a number", 2.0, value -> number(value).doubleValue());

    public static final ValueType<Duration> DURATION =
            new ValueType<>("must be a duration with a unit such as 30s", Duration.ofSeconds(1), ValueType::duration);

    /** A share as a number such as 0.01 or as text such as 1%. */
    public static final ValueType<Double> SHARE =
            new ValueType<>("must be a share such as 1% or 0.01", 0.5, ValueType::share);

    /** In bytes. */
    public static final ValueType<Double> MEMORY_SIZE =
            new ValueType<>("must be a memory size such as 64KiB", 65_536.0, ValueType::bytes);

    public static final ValueType<Path> PATH =
            new ValueType<>("must be the path of a file", Path.of("file"), value -> Path.of(text(value)));

    public static final ValueType<Boolean> TRUTH = new ValueType<>("must be true or false", false, ValueType::truth);

    public static final ValueType<ZoneId> ZONE =
            new ValueType<>("must be a time zone such as Europe/Berlin", ZoneOffset.UTC, ValueType::zone);

    public static final ValueType<String> TEXT = new ValueType<>("must be text", "text", ValueType::text);

    private static final Pattern HUGE_EXPONENT = Pattern.compile("[eE][+-]?\\p{Nd}{4}");

    public Optional<T> read(ConfigValue value) {
        try {
            return Optional.of(parse.apply(value));
        } catch (IllegalArgumentException | ArithmeticException | ConfigException _) {
            return Optional.empty();
        }
    }

    public static String text(ConfigValue value) {
        if (value.valueType() != ConfigValueType.STRING) {
            throw new IllegalArgumentException("no text");
        }
        return value.unwrapped().toString();
    }

    private static boolean truth(ConfigValue value) {
        String text = String.valueOf(value.unwrapped());
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("neither");
        }
        return text.equals("true");
    }

    private static ZoneId zone(ConfigValue value) {
        try {
            return ZoneId.of(text(value));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("no zone", e);
        }
    }

    private static double share(ConfigValue value) {
        String text = String.valueOf(value.unwrapped()).strip();
        return text.endsWith("%")
                ? WrittenNumber.parse(text.substring(0, text.length() - 1).strip())
                        .scaleByPowerOfTen(-2)
                        .doubleValue()
                : number(value).doubleValue();
    }

    private static BigDecimal number(ConfigValue value) {
        return WrittenNumber.parse(String.valueOf(value.unwrapped()).strip());
    }

    /** HOCON would write out all digits of the number before the unit. */
    private static double bytes(ConfigValue value) {
        String text = WrittenNumber.requireShort(String.valueOf(value.unwrapped()));
        if (HUGE_EXPONENT.matcher(text).find()) {
            throw new IllegalArgumentException("no size");
        }
        return value.atKey("it").getMemorySize("it").toBytes();
    }

    /** Also accepts what HOCON accepts, such as negative durations and exponents. */
    private static Duration duration(ConfigValue value) {
        String text =
                WrittenNumber.requireShort(String.valueOf(value.unwrapped()).strip());
        Optional<Duration> written = WrittenDuration.parse(text);
        if (written.isPresent()) {
            return written.get();
        }
        boolean hasUnit = !text.isEmpty() && Character.isLetter(text.charAt(text.length() - 1));
        if (!hasUnit) {
            throw new IllegalArgumentException("no unit");
        }
        return value.atKey("it").getDuration("it");
    }
}
