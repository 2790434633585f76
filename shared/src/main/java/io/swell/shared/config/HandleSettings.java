package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of handles.
 *
 * @param requestTimeout timeout for requests that do not set one
 * @param refusalBackoffMin how long a replica that refused a request is not used at first
 * @param refusalBackoffMax longest such pause
 * @param abandonInterval how often a replica is asked about a request whose caller has given up
 * @param deathGrace how long answers of a replica that has ended may still arrive
 * @param reorderUnderOverload whether calls with too little time left wait behind the others once such calls have timed out
 */
@InternalApi
public record HandleSettings(
        Duration requestTimeout,
        Duration refusalBackoffMin,
        Duration refusalBackoffMax,
        Duration abandonInterval,
        Duration deathGrace,
        boolean reorderUnderOverload) {

    public HandleSettings {
        new Require()
                .timer("request-timeout", requestTimeout)
                .timer("refusal-backoff-min", refusalBackoffMin)
                .timer("refusal-backoff-max", refusalBackoffMax)
                .that(
                        refusalBackoffMax.compareTo(refusalBackoffMin) >= 0,
                        "refusal-backoff-max",
                        "must be at least refusal-backoff-min",
                        refusalBackoffMax,
                        "refusal-backoff-min")
                .timer("abandon-interval", abandonInterval)
                .timerOrZero("death-grace", deathGrace)
                .orThrow();
    }

    /** Reads the content of {@code swell.handle}. */
    static Optional<HandleSettings> read(ConfigSection section) {
        return section.build(() -> new HandleSettings(
                section.duration("request-timeout"),
                section.duration("refusal-backoff-min"),
                section.duration("refusal-backoff-max"),
                section.duration("abandon-interval"),
                section.duration("death-grace"),
                section.read("reorder-under-overload", ValueType.TRUTH)));
    }
}
