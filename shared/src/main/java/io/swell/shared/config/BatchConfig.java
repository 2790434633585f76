package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * The size and waiting time of the batches that a replica's {@code Batcher} forms.
 *
 * @param maxSize most requests in a batch; empty for {@code max-ongoing-requests}, and then callers do not fill batches
 * @param maxWait how long a request waits for others
 */
public record BatchConfig(Optional<Integer> maxSize, Duration maxWait) {

    /** As in {@code reference.conf}. */
    public static final BatchConfig DEFAULT = new BatchConfig(Optional.empty(), Duration.ofMillis(10));

    public BatchConfig {
        Require rules = new Require().timerOrZero("max-wait", maxWait);
        maxSize.ifPresent(size -> rules.atLeast(1, "max-size", size));
        rules.orThrow();
    }

    static Optional<BatchConfig> read(ConfigSection section) {
        return section.build(() ->
                new BatchConfig(section.optional("max-size", ValueType.WHOLE_NUMBER), section.duration("max-wait")));
    }
}
