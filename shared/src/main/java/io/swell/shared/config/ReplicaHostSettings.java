package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Settings of a process that runs replicas.
 *
 * @param resources for all its replicas
 * @param reportInterval how often a report is repeated until it is acknowledged
 * @param dispatcher configuration path of the dispatcher user code runs on
 * @param replacementTimeout how long a process that leaves waits for its replicas to be replaced elsewhere
 */
public record ReplicaHostSettings(
        ResourceAmounts resources, Duration reportInterval, String dispatcher, Duration replacementTimeout) {

    /** The values of {@code auto} in this JVM. */
    private static final Map<String, Supplier<Double>> AUTO = Map.of(
            "cpu", () -> (double) Runtime.getRuntime().availableProcessors(),
            "memory", () -> (double) Runtime.getRuntime().maxMemory());

    public ReplicaHostSettings {
        new Require()
                .timer("report-interval", reportInterval)
                .notBlank("dispatcher", dispatcher)
                .timerOrZero("replacement-timeout", replacementTimeout)
                .orThrow();
    }

    /** Reads the content of {@code swell.replica-host}; Akka reads the dispatchers in it. */
    static Optional<ReplicaHostSettings> read(ConfigSection section) {
        section.permit("user-code-dispatcher");
        return section.build(() -> new ReplicaHostSettings(
                section.part(ResourceAmounts.read(section.section("resources"), AUTO), ResourceAmounts.NONE),
                section.duration("report-interval"),
                section.text("dispatcher"),
                section.duration("replacement-timeout")));
    }
}
