package io.swell.shared.config;

import io.swell.shared.config.hocon.ValueType;
import java.util.Locale;

/** Whether a policy uses the mean, maximum or minimum of the load in the look-back period. */
public enum AggregationFunction {
    /** Time-weighted and exact. */
    MEAN,
    /** The highest mean of any bucket of the window. */
    MAX,
    /** The lowest mean of any bucket of the window. */
    MIN;

    /** By name in any letter case, as Ray Serve has it. */
    static final ValueType<AggregationFunction> TYPE = new ValueType<>(
            "must be mean, max or min",
            MEAN,
            value -> AggregationFunction.valueOf(ValueType.text(value).toUpperCase(Locale.ROOT)));
}
