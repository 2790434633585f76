package io.swell.shared.config.hocon;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.input.StrictText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads HOCON and JSON files in UTF-8, with their includes. HOCON itself ignores missing includes, and replaces bytes that are not UTF-8.
 */
public final class HoconFiles {

    /** In bytes; ten thousand deployments take some two million. */
    static final int LONGEST = 1 << 26;

    private static final Pattern YAML_FILE = Pattern.compile(".*\\.ya?ml", Pattern.CASE_INSENSITIVE);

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
        try {
            return ConfigFactory.parseString(text, options);
        } catch (ConfigException e) {
            throw YAML_FILE.matcher(file.toString()).matches()
                            || YAML.matcher(text).find()
                    ? refused(file, "is YAML, must be HOCON or JSON")
                    : InvalidConfiguration.unreadable(file.toString(), e, line(text, e.origin()));
        }
    }

    private static String line(String text, @Nullable ConfigOrigin origin) {
        return origin == null || origin.lineNumber() < 1
                ? ""
                : text.lines().skip(origin.lineNumber() - 1L).findFirst().orElse("");
    }

    private static String text(Path file) {
        if (Files.isDirectory(file) || !Files.exists(file)) {
            throw refused(file, "must be a file that exists");
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(LONGEST + 1);
        } catch (IOException _) {
            throw refused(file, "must be a file that can be read");
        }
        if (bytes.length > LONGEST) {
            throw refused(file, "must have at most " + LONGEST + " bytes");
        }
        return StrictText.of(ByteBuffer.wrap(bytes), UTF_8)
                .orElseThrow(() -> refused(file, "must be text in UTF-8: save it in that encoding"))
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    private static InvalidConfiguration refused(Path file, String rule) {
        return new InvalidConfiguration(List.of(new ConfigProblem(file.toString(), rule, "", "")));
    }
}
