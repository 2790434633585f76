package io.swell.shared.id;

import io.swell.shared.annotation.InternalApi;
import java.util.regex.Pattern;

/** The rule for names of metrics that user code records. */
@InternalApi
public final class MetricName {

    private static final Pattern LEGAL = Pattern.compile("[a-z0-9-]{1,63}");

    /** The rule, as error messages state it. */
    public static final String RULE = "must be 1 to 63 lower-case letters, digits or hyphens";

    private MetricName() {}

    public static boolean isLegal(String name) {
        return LEGAL.matcher(name).matches();
    }

    /**
     * Returns the name.
     *
     * @throws IllegalArgumentException if it breaks the rule
     */
    public static String require(String name) {
        if (!isLegal(name)) {
            throw new IllegalArgumentException("metric name " + RULE + ", was: '" + name + "'");
        }
        return name;
    }
}
