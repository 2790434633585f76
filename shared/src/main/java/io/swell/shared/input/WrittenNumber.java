package io.swell.shared.input;

import java.math.BigDecimal;

/**
 * Parses decimal numbers of users in limited time. {@link BigDecimal} needs time that grows with the square of the digits, and
 * writes out all digits that an exponent stands for: a million of either take minutes.
 */
public final class WrittenNumber {

    /** In characters, as in Jackson. */
    public static final int LONGEST = 1_000;

    /** Far beyond the range of a double. */
    private static final int LARGEST_EXPONENT = 10_000;

    private WrittenNumber() {}

    /**
     * The number. One with a huge exponent is replaced by one that is still too large, or too near to 0, for any purpose.
     *
     * @throws NumberFormatException if the text is none, or longer than {@link #LONGEST}
     */
    public static BigDecimal parse(String text) {
        BigDecimal number = new BigDecimal(requireShort(text));
        int scale = Math.clamp(number.scale(), -LARGEST_EXPONENT, LARGEST_EXPONENT);
        return scale == number.scale() ? number : new BigDecimal(number.unscaledValue(), scale);
    }

    /**
     * Checks a text before another parser gets it.
     *
     * @throws NumberFormatException if it is longer than {@link #LONGEST}
     */
    public static String requireShort(String text) {
        if (text.length() > LONGEST) {
            throw new NumberFormatException("longer than " + LONGEST + " characters");
        }
        return text;
    }
}
