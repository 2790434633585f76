package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * The goal for the waiting time of requests: the settings under {@code slo}.
 *
 * @param longestWait ({@code wait}) requests that wait longer count as late; empty if none are counted
 * @param violations share of requests that may be late, above 0 and below 1
 */
public record ServiceLevelConfig(@JsonProperty("wait") Optional<Duration> longestWait, double violations) {

    /** No promise. If {@code wait} is set, 1 % of the requests may be late. */
    public static final ServiceLevelConfig NONE = new ServiceLevelConfig(Optional.empty(), 0.01);

    /** Replaces a promise that cannot be read; never returned. */
    static final ServiceLevelConfig STAND_IN = new ServiceLevelConfig(Optional.of(Duration.ofSeconds(1)), 0.01);

    public ServiceLevelConfig {
        new Require()
                .period("wait", longestWait.orElse(Duration.ofSeconds(1)))
                .that(violations > 0 && violations < 1, "violations", "must be above 0 and below 100 %", violations)
                .orThrow();
    }

    static Optional<ServiceLevelConfig> read(ConfigSection section) {
        return section.build(() ->
                new ServiceLevelConfig(section.optionalDuration("wait"), section.read("violations", ValueType.SHARE)));
    }
}
