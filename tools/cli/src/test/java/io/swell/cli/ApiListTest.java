package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/api.md and the packages agree on what is API. {@code .ci/api} compares the same list with the releases. */
class ApiListTest {

    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(io\\.swell[a-z.]*)` \\| ([^|]+) \\|");
    private static final Pattern INTERNAL = Pattern.compile("(?i)\\binternal\\b");
    private static final List<String> ALL = List.of("all");

    @Test
    void aPackageSaysThatItIsInternalUnlessAllOfItIsListed() throws IOException {
        Map<String, List<String>> api = api();
        List<String> wrong = new ArrayList<>();
        for (Map.Entry<String, List<Path>> each : packages().entrySet()) {
            boolean isInternal = !ALL.equals(api.get(each.getKey()));
            if (INTERNAL.matcher(source(each.getValue(), "package-info")).find() != isInternal) {
                wrong.add(each.getKey());
            }
        }
        assertThat(wrong)
                .as(
                        "packages that must either have \"all\" in docs/reference/api.md, or \"internal\" in their package-info")
                .isEmpty();
    }

    @Test
    void everyListedTypeExistsAndIsPublic() throws IOException {
        Map<String, List<Path>> packages = packages();
        Map<String, List<String>> api = api();
        api.remove("io.swell.sharding"); // not built for Pekko
        assertThat(api).containsKeys("io.swell", "io.swell.handle");
        assertThat(packages.keySet()).containsAll(api.keySet());
        for (Map.Entry<String, List<String>> row : api.entrySet()) {
            for (String type : row.getValue().equals(ALL) ? List.<String>of() : row.getValue()) {
                String source = source(packages.getOrDefault(row.getKey(), List.of()), type.replaceAll("\\..*", ""));
                assertThat(source).as("%s.%s", row.getKey(), type).containsPattern("(?m)^public ");
            }
        }
    }

    /** The listed types by package. */
    private static Map<String, List<String>> api() throws IOException {
        Map<String, List<String>> api = new LinkedHashMap<>();
        String page = Files.readString(ROOT.resolve("docs/reference/api.md"));
        Matcher row = ROW.matcher(page.substring(0, page.indexOf("## Messages")));
        while (row.find()) {
            api.put(row.group(1), List.of(row.group(2).replace("`", "").split(", ")));
        }
        return api;
    }

    /** The main sources of all modules by package. */
    private static Map<String, List<Path>> packages() throws IOException {
        Map<String, List<Path>> packages = new TreeMap<>();
        Matcher module = Pattern.compile("<module>(.*)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")));
        while (module.find()) {
            Path sources = ROOT.resolve(module.group(1)).resolve("src/main/java");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(Files::isRegularFile).forEach(file -> packages.computeIfAbsent(
                                    packageOf(sources.relativize(file)), name -> new ArrayList<>())
                            .add(file));
                }
            }
        }
        return packages;
    }

    private static String packageOf(Path file) {
        return String.valueOf(file.getParent()).replaceAll("[/\\\\]", ".");
    }

    /** Empty if there is no such file. */
    private static String source(List<Path> files, String name) throws IOException {
        for (Path file : files) {
            if (file.endsWith(name + ".java")) {
                return Files.readString(file);
            }
        }
        return "";
    }
}
