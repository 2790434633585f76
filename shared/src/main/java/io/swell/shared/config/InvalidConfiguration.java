package io.swell.shared.config;

import com.typesafe.config.ConfigException;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.HoconComplaint;
import io.swell.shared.config.hocon.Origins;
import java.io.Serial;
import java.util.List;
import java.util.stream.Collectors;

/** A configuration is invalid. The message has one line for each problem. */
public final class InvalidConfiguration extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // List.copyOf is serializable, its type does not say so
    private final List<ConfigProblem> problems;

    public InvalidConfiguration(List<ConfigProblem> problems) {
        super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /**
     * A problem that HOCON reports: a syntax error, a substitution without value, a missing file.
     *
     * @param source that was read, such as a file name
     */
    public static InvalidConfiguration unreadable(String source, ConfigException cause) {
        return unreadable(source, cause, "");
    }

    /** The same with the line of the source where it stopped; empty for none */
    public static InvalidConfiguration unreadable(String source, ConfigException cause, String line) {
        String origin = cause.origin() == null ? "" : Origins.text(cause.origin());
        InvalidConfiguration invalid = new InvalidConfiguration(List.of(new ConfigProblem(
                source,
                "cannot be read: " + HoconComplaint.inWords(cause),
                ConfigSection.oneLine(line.strip()),
                origin)));
        invalid.initCause(cause);
        return invalid;
    }

    public List<ConfigProblem> problems() {
        return problems;
    }
}
