package io.swell.controller.autoscaling;

import io.swell.shared.annotation.InternalApi;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Time limit of a custom policy for one decision.
 *
 * @param nanoTime monotonic clock, which is read before and after each call of a custom policy
 */
@InternalApi
public record PolicyLimit(long nanos, LongSupplier nanoTime) {

    /** No limit, for virtual time. */
    public static final PolicyLimit NONE = new PolicyLimit(Long.MAX_VALUE, () -> 0);

    public static PolicyLimit of(Duration limit, LongSupplier nanoTime) {
        return new PolicyLimit(limit.toNanos(), nanoTime);
    }
}
