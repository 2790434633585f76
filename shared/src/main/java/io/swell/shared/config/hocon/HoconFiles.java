package io.swell.shared.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.input.InputDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads HOCON and JSON files in UTF-8 or UTF-16, with their includes. HOCON itself only reads UTF-8, and ignores
 * missing includes.
 */
public final class HoconFiles {

    /** In characters; ten thousand deployments take some two million. */
    static final int LONGEST = 1 << 26;

    /** Replaces bytes that are not valid in the file's encoding. */
    private static final char UNREADABLE = '\uFFFD';

    /** Control characters, which text copied from a terminal may have. */
    private static final Pattern TERMINAL_COLOURS = Pattern.compile("\u001B\\[[0-9;]*m");

    private static final Pattern YAML_FILE = Pattern.compile(".*\\.ya?ml(\\.gz)?", Pattern.CASE_INSENSITIVE);

    /** A key with nothing behind its colon, and a deeper one, or an item of a list, in the next line. */
    private static final Pattern YAML =
            Pattern.compile("(?m)^( *)[\\w.-]+: *(?:#.*)?\\n(?: *(?:#.*)?\\n)*+(?:\\1 +[\\w.-]+:(?: |$)| *- )");

    private final Deque<Path> open = new ArrayDeque<>();
    private final List<String> missing = new ArrayList<>();

    /**
     * The file with its includes; substitutions are not resolved.
     *
     * @throws InvalidConfiguration if something cannot be read
     */
    public Config read(Path file) {
        Path normal = file.toAbsolutePath().normalize();
        if (open.contains(normal)) {
            throw refused(file, "must not include itself");
        }
        open.push(normal);
        try {
            return parse(file, text(file));
        } finally {
            open.pop();
        }
    }

    /** Included files that do not exist, one sentence each. */
    public List<String> missing() {
        return missing;
    }

    void isMissing(String what) {
        missing.add(what + " does not exist; " + open.element().getFileName() + " includes it");
    }

    private Config parse(Path file, String text) {
        ConfigParseOptions options = ConfigParseOptions.defaults()
                .setSyntax(file.toString().endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
                .setOriginDescription(file.toString())
                .setIncluder(new LocalIncludes(this, file));
        Config parsed;
        try {
            parsed = ConfigFactory.parseString(text, options);
        } catch (ConfigException e) {
            throw YAML_FILE.matcher(file.toString()).matches()
                            || YAML.matcher(text).find()
                    ? refused(file, "is YAML, must be HOCON or JSON")
                    : InvalidConfiguration.unreadable(file.toString(), e, line(text, e.origin()));
        }
        if (text.indexOf(UNREADABLE) >= 0 && render(parsed).indexOf(UNREADABLE) >= 0) {
            throw refused(file, "must be saved as UTF-8: some letters are of another encoding");
        }
        return parsed;
    }

    private static String line(String text, @Nullable ConfigOrigin origin) {
        return origin == null || origin.lineNumber() < 1
                ? ""
                : text.lines().skip(origin.lineNumber() - 1L).findFirst().orElse("");
    }

    /** Removes comments, whose encoding does not matter. */
    private static String render(Config parsed) {
        return parsed.root().render(ConfigRenderOptions.concise());
    }

    private static String text(Path file) {
        if (Files.isDirectory(file) || !Files.exists(file)) {
            throw refused(file, "must be a file that exists");
        }
        StringBuilder text = new StringBuilder();
        try (InputStream bytes = InputDecoder.open(file);
                Reader reader = InputDecoder.text(bytes)) {
            char[] part = new char[1 << 13];
            for (int length = reader.read(part); length >= 0; length = reader.read(part)) {
                text.append(part, 0, length);
                if (text.length() > LONGEST) {
                    throw refused(file, "must have at most " + LONGEST + " characters");
                }
            }
        } catch (IOException e) {
            throw refused(file, "must be a file that can be read, with whole data if it is compressed");
        }
        if (text.indexOf("\0") >= 0) {
            throw refused(file, "must be text in UTF-8, or in UTF-16 with a byte-order mark");
        }
        return TERMINAL_COLOURS
                .matcher(text)
                .replaceAll("")
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    private static InvalidConfiguration refused(Path file, String rule) {
        return new InvalidConfiguration(List.of(new ConfigProblem(file.toString(), rule, "", "")));
    }
}
