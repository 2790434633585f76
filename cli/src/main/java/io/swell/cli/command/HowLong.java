package io.swell.cli.command;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the duration of a manual order. */
final class HowLong {

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "For how long, such as 30m (default: until resumed).")
    private @Nullable String time;

    /** As it was written; empty until it is resumed. */
    Optional<String> read(Flags flags) {
        return flags.orderTime("--for", time);
    }
}
