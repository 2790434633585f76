package io.swell.spring.settings;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.config.properties.KnownKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * A step of the build: writes the metadata by which editors complete and explain Swell's keys, from {@code reference.conf}. Editors
 * find the keys below a name of the user's, such as a deployment's, only in the properties of a class, so it writes classes too.
 */
public final class EditorMetadata {

    static final String PACKAGE = "io.swell.spring.keys";

    private static final Pattern WORD_START = Pattern.compile("(?:^|-)(.)");

    private final List<Map<String, Object>> properties = new ArrayList<>();
    private final Map<String, String> classes = new TreeMap<>();

    private EditorMetadata() {}

    /** Takes a folder for the sources of the classes, and the folder of the jar's content. */
    public static void main(String[] arguments) throws IOException {
        ConfigObject reference = ConfigFactory.defaultReferenceUnresolved()
                .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true))
                .getObject("swell");
        EditorMetadata metadata = new EditorMetadata();
        metadata.describe("swell", reference);
        metadata.write(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    private void describe(String path, ConfigObject section) {
        new TreeMap<>(section).forEach((key, value) -> {
            if (hasFixedKeys(key, value)) {
                describe(path + "." + key, (ConfigObject) value);
            } else {
                properties.add(property(path, key, value));
            }
        });
        if (KnownKeys.ENTRY_DEFAULTS.values().stream().anyMatch(defaults -> path.startsWith("swell." + defaults))) {
            classes.put(className(path), source(path, section));
        }
    }

    private static boolean hasFixedKeys(String key, ConfigValue value) {
        return value instanceof ConfigObject object
                && !object.isEmpty()
                && !key.equals("resources")
                && !key.equals("node-providers")
                && !key.endsWith("-dispatcher");
    }

    private static Map<String, Object> property(String path, String key, ConfigValue value) {
        Map<String, Object> property = new HashMap<>();
        property.put("name", path + "." + key);
        property.put("type", type(path + "." + key, value));
        property.put(
                "description",
                String.join(
                        " ",
                        value.origin().comments().stream().map(String::strip).toList()));
        if (value.unwrapped() instanceof String
                || value.unwrapped() instanceof Number
                || value.unwrapped() instanceof Boolean) {
            property.put("defaultValue", value.unwrapped());
        }
        return property;
    }

    private static String type(String path, ConfigValue value) {
        String defaults = KnownKeys.ENTRY_DEFAULTS.get(path);
        return switch (value.valueType()) {
            case OBJECT ->
                "java.util.Map<java.lang.String,"
                        + (defaults == null ? "java.lang.Object" : PACKAGE + "." + className("swell." + defaults))
                        + ">";
            case LIST -> "java.util.List<java.lang.Object>";
            case BOOLEAN -> "java.lang.Boolean";
            case NUMBER, STRING, NULL ->
                "java.lang.String"; // durations, shares and sizes have spellings that Spring's types lack
        };
    }

    private static String source(String path, ConfigObject section) {
        StringBuilder members = new StringBuilder();
        new TreeMap<>(section).forEach((key, value) -> {
            String type = hasFixedKeys(key, value) ? className(path + "." + key) : type(path + "." + key, value);
            members.append("""
                        private %1$s my%2$s;
                        public %1$s get%2$s() { return my%2$s; }
                        public void set%2$s(%1$s value) { my%2$s = value; }
                    """.formatted(type, capitalized(key)));
        });
        return "package " + PACKAGE + ";\n\npublic class " + className(path) + " {\n" + members + "}\n";
    }

    private static String className(String path) {
        return capitalized(
                path.substring("swell.".length()).replace("-defaults", "").replace('.', '-'));
    }

    private static String capitalized(String key) {
        return WORD_START.matcher(key).replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    private void write(Path sources, Path output) throws IOException {
        Files.writeString(
                Files.createDirectories(output.resolve("META-INF")).resolve("spring-configuration-metadata.json"),
                ConfigValueFactory.fromMap(Map.of("properties", properties))
                        .render(ConfigRenderOptions.concise().setFormatted(true)));
        List<String> arguments = new ArrayList<>(List.of("--release", "25", "-proc:none", "-d", output.toString()));
        for (Map.Entry<String, String> type : classes.entrySet()) {
            Path file = Files.createDirectories(sources).resolve(type.getKey() + ".java");
            arguments.add(Files.writeString(file, type.getValue()).toString());
        }
        if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments.toArray(String[]::new))
                != 0) {
            throw new IOException("the classes in " + sources + " do not compile");
        }
    }
}
