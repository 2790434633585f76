package io.swell.cli.command;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --reason}, whose text goes into the audit log. */
final class Why {

    private static final int LONGEST = 200;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the audit log of the node.")
    private @Nullable String reason;

    /** Empty for none. */
    Optional<String> read(Flags flags) {
        Optional<String> text = Optional.ofNullable(reason);
        flags.require(
                text.map(String::length).orElse(0) <= LONGEST,
                "--reason",
                "must have at most " + LONGEST + " characters",
                text.orElse(""));
        return text;
    }
}
