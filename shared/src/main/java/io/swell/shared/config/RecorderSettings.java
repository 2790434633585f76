package io.swell.shared.config;

import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings for recording the load of a process.
 *
 * @param file for the recording; empty for none
 * @param interval length of a sample
 * @param flushInterval between two writes: a killed process loses as much
 * @param maxBytes most bytes of the file and its older half together
 */
public record RecorderSettings(Optional<Path> file, Duration interval, Duration flushInterval, long maxBytes) {

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofMinutes(1);
    /** Each half must hold the largest possible block. */
    private static final long LEAST_BYTES = 2L << 20;

    public RecorderSettings {
        new Require()
                .that(
                        file.map(it -> !it.toString().isBlank()).orElse(true),
                        "file",
                        "must not be blank",
                        file.map(it -> "'" + it + "'").orElse(""))
                .that(
                        interval.compareTo(SHORTEST) >= 0 && interval.compareTo(LONGEST) <= 0,
                        "interval",
                        "must be from 100ms to 1m",
                        interval)
                .timer("flush-interval", flushInterval)
                .that(maxBytes >= LEAST_BYTES, "max-bytes", "must be at least 2MiB", maxBytes)
                .orThrow();
    }

    /** Reads the content of {@code swell.recorder}. */
    static Optional<RecorderSettings> read(ConfigSection section) {
        return section.build(() -> new RecorderSettings(
                section.optional("file", ValueType.PATH),
                section.duration("interval"),
                section.duration("flush-interval"),
                section.read("max-bytes", ValueType.MEMORY_SIZE).longValue()));
    }
}
