package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * The fewest replicas of a deployment while its load is unknown.
 *
 * @param replicas fewest replicas then
 * @param after applies when no process, or fewer than half of them, have reported for so long
 */
public record FallbackConfig(int replicas, Duration after) {

    public FallbackConfig {
        new Require()
                .atLeast(1, "replicas", replicas)
                .notNegative("after", after)
                .orThrow();
    }

    /** Reads the content of {@code fallback}: without {@code replicas} there is none, which is the inner empty. */
    static Optional<Optional<FallbackConfig>> read(ConfigSection section) {
        return section.build(() -> {
            var replicas = section.optional("replicas", ValueType.WHOLE_NUMBER);
            Duration after = section.duration("after");
            return replicas.map(number -> new FallbackConfig(number, after));
        });
    }
}
