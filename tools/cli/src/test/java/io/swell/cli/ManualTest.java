package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A reader of the manual finds every page and every configuration key, and no dead link. */
class ManualTest {

    private static final Path ROOT = Path.of("..", "..");
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Path DEVELOPMENT = DOCS.resolve("development");
    private static final Pattern CODE = Pattern.compile("```.*?```", Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)#?([^)\\s]*)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern NAMED_PAGE = Pattern.compile("\\b(docs/[\\w/.-]+\\.md)#?([\\w-]*)");
    private static final Pattern NO_SOURCE = Pattern.compile("target|node_modules|\\.git|\\.idea|.*\\.log");
    private static final long LARGEST_SOURCE_BYTES = 1 << 20;
    private static final Pattern KEY = Pattern.compile("`([a-z-]+(\\.[a-z-]+)+)(?=[` ])");

    /** A row with a key, the section that it is under, and its default. */
    private static final Pattern MAIN_KEY =
            Pattern.compile("(?m)^\\| `(\\S+)` \\| `(swell\\S*)` \\| `?([^`|]+?)`? \\|");

    /** Attributes of traces, observations, a package, files and Spring's keys, which look like keys. */
    private static final Set<String> NO_KEYS = Set.of(
            "cluster.enabled",
            "resources.limits.cpu",
            "spring.http.converters.preferred-json-mapper",
            "spring.netty.leak-detection",
            "spring.datasource.hikari.maximum-pool-size",
            "swell.deployment",
            "swell.client.calls",
            "swell.server.calls",
            "swell.job",
            "swell.replica",
            "swell.method",
            "swell.request.id",
            "management.view",
            "spring.config.activate",
            "deployment.js",
            "tls.crt",
            "tls.key");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<Path> pages = pages(ROOT, DEVELOPMENT, DEVELOPMENT.resolve("adr"), ROOT.resolve("bench"));
        pages.addAll(manual());
        try (Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
            pages.addAll(pages(examples.filter(Files::isDirectory).toArray(Path[]::new)));
        }
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!exists(target, link.group(2))) {
                    dead.add(page + " " + link.group());
                }
            }
        }

        assertThat(pages).hasSizeGreaterThan(20);
        assertThat(dead).isEmpty();
    }

    @Test
    void theIndexNamesEveryPageOfThisVersion() throws IOException {
        Path index = DOCS.resolve("README.md");

        assertThat(prose(index))
                .contains(manual().stream()
                        .filter(page -> !page.equals(index))
                        .map(page -> "](" + DOCS.relativize(page) + ")")
                        .toList());
    }

    @Test
    void theListOfKeysIsCurrent() throws IOException, InterruptedException {
        Process generator = new ProcessBuilder("bash", "../../.ci/keys", "--print")
                .redirectErrorStream(true)
                .start();
        String generated = new String(generator.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(generator.waitFor()).as(generated).isZero();
        String page = Files.readString(DOCS.resolve("reference/configuration-keys.md"));
        assertThat(page.equals(generated))
                .as("docs/reference/configuration-keys.md is current; .ci/keys writes it anew")
                .isTrue();
        assertThat(keys()).allMatch(key -> generated.contains(key.substring(key.lastIndexOf('.') + 1) + "`"));
    }

    @Test
    void theMainKeysHaveTheirDefaultsAndAreMarkedInTheList() throws IOException {
        Config reference = ConfigFactory.defaultReference().withFallback(ofStarter());
        List<MatchResult> rows = MAIN_KEY.matcher(prose(DOCS.resolve("integrate/configuration.md")))
                .results()
                .toList();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            String path = row.group(2).replace("s.NAME", "-defaults") + "." + row.group(1);
            boolean isUnset =
                    reference.getIsNull(path) || reference.getAnyRef(path).equals(Map.of());
            assertThat(row.group(3)).as(path).isEqualTo(isUnset ? "not set" : reference.getString(path));
        });
        assertThat(Files.readAllLines(DOCS.resolve("reference/configuration-keys.md")))
                .filteredOn(line -> line.contains("(***"))
                .hasSameSizeAs(rows);
    }

    /** Pages leave out the beginning of a path, as in {@code slo.wait}. */
    @Test
    void everyKeyOnAPageExists() throws IOException {
        Set<String> known = keys();
        Set<String> named = new TreeSet<>();
        for (Path page : manual()) {
            KEY.matcher(prose(page)).results().forEach(key -> named.add(key.group(1)));
        }
        named.removeIf(path ->
                known.stream().noneMatch(key -> key.endsWith("." + path.substring(0, path.indexOf('.')))));
        named.removeIf(path -> NO_KEYS.contains(path) || path.matches("swell\\.(deployments|node-pools|budgets)\\..*"));

        assertThat(named).hasSizeGreaterThan(10);
        assertThat(named.stream().filter(path -> known.stream().noneMatch(key -> key.endsWith("." + path))))
                .isEmpty();
    }

    /** Covers sources, messages, alerts, the chart and scripts. */
    @Test
    void everyPageAndHeadingThatAFileNamesExists() throws IOException {
        List<MatchResult> named = new ArrayList<>();
        for (Path file : sources(ROOT)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            NAMED_PAGE.matcher(text).results().forEach(named::add);
        }
        Set<String> dead = new TreeSet<>();
        for (MatchResult name : named) {
            if (!exists(ROOT.resolve(name.group(1)), name.group(2))) {
                dead.add(name.group());
            }
        }

        assertThat(named).hasSizeGreaterThan(50);
        assertThat(dead).isEmpty();
    }

    private static boolean exists(Path file, String anchor) throws IOException {
        return Files.exists(file) && (anchor.isEmpty() || anchors(file).contains(anchor));
    }

    private static List<Path> sources(Path folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (NO_SOURCE.matcher(name).matches() || Files.isSymbolicLink(entry)) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    sources.addAll(sources(entry));
                } else if (Files.isRegularFile(entry) && Files.size(entry) <= LARGEST_SOURCE_BYTES) {
                    sources.add(entry);
                }
            }
        }
        return sources;
    }

    /** The pages in all folders of the manual, without those for contributors. */
    private static List<Path> manual() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.startsWith(DEVELOPMENT))
                    .toList();
        }
    }

    /** The paths of all keys and sections, each with a dot in front. */
    private static Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        collect(".swell", ConfigFactory.defaultReference().getObject("swell"), keys);
        collect(".swell", ofStarter().getObject("swell"), keys);
        return keys;
    }

    private static Config ofStarter() {
        return ConfigFactory.parseFile(ROOT.resolve("integrations/spring-boot/src/main/resources/reference.conf")
                .toFile());
    }

    private static void collect(String path, ConfigValue value, Set<String> keys) {
        keys.add(path);
        if (value instanceof ConfigObject section) {
            section.forEach((key, inner) -> collect(path + "." + key, inner, keys));
        }
    }

    /** As GitHub derives them from headings. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> pages(Path... folders) throws IOException {
        List<Path> pages = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        return pages;
    }
}
