package io.swell.controller.load.throughput;

import java.math.BigDecimal;
import java.math.MathContext;

/** Measured values in the sentences of the status. */
public final class MeasuredText {

    private MeasuredText() {}

    /** Two significant digits, or all before the point. */
    public static String number(double value) {
        return value >= 10
                ? Long.toString(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    public static String percent(double share) {
        return number(100 * share) + " %";
    }

    public static String time(double seconds) {
        return seconds >= 1 ? number(seconds) + " s" : number(1e3 * seconds) + " ms";
    }

    public static String nodes(int count) {
        return count == 1 ? "1 node" : count + " nodes";
    }
}
