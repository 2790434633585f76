package io.swell.cli.table;

import io.swell.shared.input.WrittenNumber;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads numbers with a decimal point, as in {@code 1234.5} and {@code 1,234.5}, or with a decimal comma, as in {@code
 * 1234,5} and {@code 1.234,5}. Thousands may also have spaces or apostrophes between them.
 */
final class NumberStyle {

    static final NumberStyle POINT = new NumberStyle('.', ',');
    static final NumberStyle COMMA = new NumberStyle(',', '.');

    /** Spaces of several widths, and apostrophes. */
    private static final String GROUPING = " \u00a0\u2009\u202f'\u2019";

    private final char decimal;
    private final char group;
    private final Pattern grouped;

    private NumberStyle(char decimal, char group) {
        this.decimal = decimal;
        this.group = group;
        this.grouped = Pattern.compile(
                "([+-]?[1-9]\\d{0,2}(?:[" + group + GROUPING + "]\\d{3})+)((?:[" + decimal + "]\\d*)?)");
    }

    /** The style in which these texts are numbers; empty where all of them are numbers in both. */
    static Optional<NumberStyle> of(List<String> examples) {
        return examples.stream()
                .filter(example -> POINT.isNumber(example) != COMMA.isNumber(example))
                .findFirst()
                .map(example -> POINT.isNumber(example) ? POINT : COMMA);
    }

    /** Whether the text is a different number in each style. */
    static boolean isOpen(String text) {
        return POINT.isNumber(text) && COMMA.isNumber(text) && POINT.parse(text).compareTo(COMMA.parse(text)) != 0;
    }

    /** Whether the text is a number in this style. */
    boolean isNumber(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /**
     * Reads a number.
     *
     * @throws IllegalArgumentException if it is none in this style; the message is the rule
     */
    BigDecimal parse(String text) {
        try {
            WrittenNumber.requireShort(text);
            return WrittenNumber.parse(decimal == '.' && isPlain(text) ? text : plain(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("must be a number", e);
        }
    }

    private boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == group || GROUPING.indexOf(text.charAt(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    private String plain(String text) {
        Matcher matcher = grouped.matcher(text);
        String number = matcher.matches() ? matcher.group(1).replaceAll("[^\\d+-]", "") + matcher.group(2) : text;
        if (number.indexOf(group) >= 0) {
            throw new NumberFormatException();
        }
        return number.replace(decimal, '.');
    }
}
