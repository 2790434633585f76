package io.swell.shared.config.hocon;

import com.typesafe.config.ConfigOrigin;
import java.util.Objects;
import java.util.regex.Pattern;

/** Formats the origin of a value. */
public final class Origins {

    static final String REFERENCE = "reference.conf";

    /** Line numbers as HOCON adds them. */
    private static final Pattern LINES = Pattern.compile(": \\d+(?:-\\d+)?$");

    private Origins() {}

    /** {@code file:line} for files and resources; otherwise HOCON's description, such as for system properties. */
    public static String text(ConfigOrigin origin) {
        String file = Objects.requireNonNullElse(origin.resource(), Objects.requireNonNullElse(origin.filename(), ""));
        String name = file.isEmpty() ? LINES.matcher(origin.description()).replaceFirst("") : file;
        return origin.lineNumber() > 0 ? name + ":" + origin.lineNumber() : name;
    }

    public static boolean isReference(ConfigOrigin origin) {
        return REFERENCE.equals(origin.resource());
    }
}
