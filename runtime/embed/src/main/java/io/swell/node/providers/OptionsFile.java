package io.swell.node.providers;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes options to a new JVM in an argument file that only this user can read. They may have passwords, and every user can see a command
 * line. Java would print {@code JDK_JAVA_OPTIONS} into the log.
 */
public record OptionsFile(Path path) {

    /** Writes a new file. An option that names an argument file stands for its content, since Java expands none within another. */
    public static OptionsFile write(List<String> options) throws IOException {
        return write(options, Files.createTempFile("swell-options-", "")); // with the rights 600
    }

    static OptionsFile write(List<String> options, Path path) throws IOException {
        Charset launchers = Charset.forName(System.getProperty("native.encoding"));
        List<String> lines = new ArrayList<>();
        for (String option : options) {
            lines.add(
                    option.startsWith("@") ? Files.readString(Path.of(option.substring(1)), launchers) : quote(option));
        }
        Files.write(path, String.join("\n", lines).getBytes(launchers));
        return new OptionsFile(path);
    }

    private static String quote(String option) {
        return '"'
                + option.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    /** Takes the place of the options on the command line. */
    public String argument() {
        return "@" + path;
    }

    /** The new JVM has read the file when its main method begins. */
    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException _) {
            // It stays private.
        }
    }
}
