package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code reference.conf} explains every key, and the pages under {@code docs/} name no key that it lacks. */
final class DocumentedKeysTest {

    private static final Path REFERENCE = Path.of("src/main/resources/reference.conf");
    private static final Path PAGES = Path.of("../docs");
    private static final Pattern HOCON = Pattern.compile("```hocon\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PATH = Pattern.compile("`([a-z-]+(\\.[a-z-]+)+)(?=[` ])");
    private static final Pattern ASSIGNED = Pattern.compile("(?<![\\w.-])([a-z-]+) =");

    /** Attributes of traces, a package and files, which look like keys. */
    private static final Set<String> NO_KEYS = Set.of(
            "swell.deployment",
            "swell.job",
            "swell.replica",
            "swell.method",
            "swell.request.id",
            "management.view",
            "tls.crt",
            "tls.key");

    @Test
    void everyKeyIsPrecededByProse() throws IOException {
        List<String> bare = new ArrayList<>();
        List<String> lines = Files.readAllLines(REFERENCE);
        boolean within = false;
        for (int i = 1; i < lines.size(); i++) {
            within |= lines.get(i).equals("swell {");
            boolean isKey = within && lines.get(i).matches("\\s*[a-z-]+ (=|\\{).*");
            if (isKey
                    && !lines.get(i - 1).strip().startsWith("#")
                    && !lines.get(i).equals("swell {")) {
                bare.add(lines.get(i));
            }
        }
        assertThat(within).isTrue();
        assertThat(bare).isEmpty();
    }

    /** Pages leave out the beginning of a path, as in {@code slo.wait}. */
    @Test
    void everyPathOnAPageExists() throws IOException {
        Set<String> known = new TreeSet<>();
        collect(
                "",
                ConfigFactory.parseFile(REFERENCE.toFile())
                        .getValue("swell")
                        .atKey("swell")
                        .root(),
                known);
        Set<String> named = found(PATH, pages(), 1);
        named.removeIf(path -> known.stream().noneMatch(it -> it.endsWith("." + path.substring(0, path.indexOf('.')))));
        named.removeAll(NO_KEYS);
        assertThat(named).hasSizeGreaterThan(10).allMatch(path -> known.stream()
                .anyMatch(it -> it.endsWith("." + path)));
    }

    @Test
    void everyKeySetInAnExampleExists() throws IOException {
        String examples =
                String.join("\n", found(HOCON, pages(), 1)).replaceAll("(?m)^akka(\\S* \\{(?s:.*?)^}|.*$)", "");
        Set<String> known = found(Pattern.compile("[a-z-]+"), Files.readString(REFERENCE), 0);
        assertThat(found(ASSIGNED, examples, 1)).hasSizeGreaterThan(10).isSubsetOf(known);
    }

    @Test
    void theExampleOfAllSectionsIsValid() throws IOException {
        Matcher example = HOCON.matcher(Files.readString(PAGES.resolve("configuration.md")));
        assertThat(example.find()).isTrue();
        assertThat(Reading.settings(example.group(1)).deployments()).hasSize(3);
    }

    private static void collect(String path, ConfigObject object, Set<String> paths) {
        object.forEach((key, value) -> {
            String below = path + "." + key;
            paths.add(below);
            if (value instanceof ConfigObject inner) {
                collect(below, inner, paths);
            }
        });
    }

    private static String pages() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(PAGES)) {
            for (Path page :
                    files.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
                all.append(Files.readString(page)).append('\n');
            }
        }
        return all.toString();
    }

    private static Set<String> found(Pattern pattern, String text, int group) {
        Set<String> found = new TreeSet<>();
        pattern.matcher(text).results().forEach(it -> found.add(it.group(group)));
        return found;
    }
}
