package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.input.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings for workers and scale targets.
 *
 * @param drainWithin time in which the policy {@code backlog} has the waiting jobs done; empty for a minute
 * @param serviceTime assumed for a job until one has ended
 * @param minTimeBetweenChanges of the number of replicas, with any policy; empty for that of the queue or scale target
 */
public record BacklogConfig(
        Optional<Duration> drainWithin, Duration serviceTime, Optional<Duration> minTimeBetweenChanges) {

    /** Name of the policy, which is the default if {@code drain-within} is set. */
    public static final String POLICY = "backlog";

    public static final BacklogConfig DEFAULT =
            new BacklogConfig(Optional.empty(), Duration.ofSeconds(1), Optional.empty());

    public BacklogConfig {
        Require require = new Require()
                .that(
                        serviceTime.compareTo(Duration.ZERO) > 0,
                        "service-time",
                        "must be positive",
                        DurationText.of(serviceTime));
        drainWithin.ifPresent(time -> require.period("drain-within", time));
        minTimeBetweenChanges.ifPresent(time -> require.timerOrZero("min-time-between-changes", time));
        require.orThrow();
    }

    static Optional<BacklogConfig> read(ConfigSection section) {
        return section.build(() -> new BacklogConfig(
                section.optionalDuration("drain-within"),
                section.duration("service-time"),
                section.optionalDuration("min-time-between-changes")));
    }
}
