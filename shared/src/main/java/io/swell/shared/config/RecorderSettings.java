package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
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
@InternalApi
public record RecorderSettings(Optional<Path> file, Duration interval, Duration flushInterval, long maxBytes) {

    /** Each half must hold the largest possible block. */
    private static final long LEAST_BYTES = 2L << 20;

    public RecorderSettings {
        new Require()
                .notBlank("file", file)
                .between("100ms", "1m", "interval", interval)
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
