package io.swell.cli.command;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.OrderLimits;
import io.swell.shared.input.WrittenDuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses the values of flags, and collects all problems. */
final class Flags {

    private static final Duration LONGEST = Duration.ofDays(100);

    static final String COLUMN =
            "Read the column HEADER as NAME, such as service_ms=took or requests=value; may be repeated.";

    private final List<String> problems = new ArrayList<>();

    int wholeNumber(String flag, String text, int least, int most) {
        try {
            int number = Integer.parseInt(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        problem(flag, "must be a whole number from " + least + " to " + most, text);
        return least;
    }

    double positiveNumber(String flag, String text, double most) {
        try {
            double number = Double.parseDouble(text);
            if (number > 0 && number <= most) {
                return number;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        problem(flag, "must be a number above 0 and at most " + (long) most, text);
        return 1;
    }

    /** A share above 0, such as 5% or 0.05. */
    double share(String flag, String text, double most) {
        try {
            double share = text.endsWith("%")
                    ? Double.parseDouble(text.substring(0, text.length() - 1)) / 100
                    : Double.parseDouble(text);
            if (share > 0 && share <= most) {
                return share;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        problem(flag, "must be a share above 0 and at most " + Math.round(100 * most) + "%, such as 5%", text);
        return most;
    }

    /** A duration with a unit, as in HOCON; only 0 goes without. */
    Duration duration(String flag, String text) {
        Optional<Duration> duration = WrittenDuration.parse(text).filter(it -> it.compareTo(LONGEST) <= 0);
        if (duration.isEmpty()) {
            problem(flag, "must be a duration with a unit such as 10s, of at most 100d", text);
        }
        return duration.orElse(Duration.ZERO);
    }

    /** The deployment of this name; a stand-in if the name is wrong. */
    DeploymentId deployment(String text) {
        boolean isLegal = DeploymentId.isLegal(text);
        require(isLegal, "NAME", DeploymentId.RULE, text);
        return new DeploymentId(isLegal ? text : "stand-in");
    }

    /** The duration of a manual order, as it was written. */
    Optional<String> orderTime(String flag, @Nullable String text) {
        if (text == null) {
            return Optional.empty();
        }
        require(
                WrittenDuration.parse(text).filter(OrderLimits::permits).isPresent(),
                flag,
                "must be a duration from 1s to 366d, such as 30m",
                text);
        return Optional.of(text.strip());
    }

    /** Names of columns by the names that they replace, from texts such as {@code service_ms=took}. */
    Map<String, String> columns(List<String> texts) {
        Map<String, String> columns = new LinkedHashMap<>();
        for (String text : texts) {
            int equals = text.indexOf('=');
            require(equals > 0, "--column", "must be NAME=HEADER, such as service_ms=took", text);
            columns.put(
                    text.substring(0, Math.max(0, equals)).strip(),
                    text.substring(equals + 1).strip());
        }
        return columns;
    }

    /** A file or a pipe that is read once. */
    Optional<Path> input(String flag, @Nullable Path file) {
        if (file != null && (Files.isDirectory(file) || !Files.isReadable(file))) {
            problem(flag, "must be a file that can be read", file);
        }
        return Optional.ofNullable(file);
    }

    /** A file to write, which need not exist. */
    Optional<Path> writable(String flag, @Nullable Path file) {
        if (file != null) {
            Path folder = file.toAbsolutePath().getParent();
            boolean possible = Files.exists(file)
                    ? Files.isRegularFile(file) && Files.isWritable(file)
                    : folder != null && Files.isDirectory(folder) && Files.isWritable(folder);
            if (!possible) {
                problem(flag, "must be a file that can be written", file);
            }
        }
        return Optional.ofNullable(file);
    }

    /** Files by flag, to report two flags with the same file. */
    void different(Map<String, Path> files) {
        Map<Path, String> flags = new HashMap<>();
        files.forEach((flag, file) -> {
            @Nullable String other = flags.putIfAbsent(file.toAbsolutePath().normalize(), flag);
            if (other != null) {
                problem(flag, "must be another file than that of " + other, file);
            }
        });
    }

    /** Parses a text; the exception's message is the rule. */
    <T> Optional<T> parsed(String flag, String text, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            problem(flag, String.valueOf(e.getMessage()), text);
            return Optional.empty();
        }
    }

    void require(boolean holds, String flag, String rule, Object value) {
        if (!holds) {
            problem(flag, rule, value);
        }
    }

    /**
     * To be called when all flags are read.
     *
     * @throws BadInput with everything that was wrong
     */
    void check() {
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
    }

    private void problem(String flag, String rule, Object value) {
        problems.add(BadInput.describe(flag, rule, value));
    }
}
