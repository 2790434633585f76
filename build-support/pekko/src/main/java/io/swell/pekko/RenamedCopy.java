package io.swell.pekko;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the project into a folder and applies {@link RenameRules} to its texts. The copy is a complete project, which Maven builds
 * like the original. Files that did not change keep their time, so that it compiles only what is necessary.
 */
public final class RenamedCopy {

    /** Folders that are not copied, and not cleaned up in the copy. */
    private static final Set<String> LEFT_OUT = Set.of("target", "node_modules", ".git", "swell-state");

    /** Licences, reasons, measurements and services on certain versions, which would be untrue with other names. */
    private static final Pattern AS_THEY_ARE =
            Pattern.compile("NOTICE|build-support/stacks/.*|docs/.*/(adr/.*|performance\\.md)");

    /** The section of the manual that compares the two libraries, up to the next one of its level. It stays too. */
    private static final Pattern COMPARISON = Pattern.compile("(?ms)^## Swell for Pekko$.*?(?=^## |\\z)");

    /** Modules that the copy lacks: this one, the BOM for an older Akka, and one that needs a command which Pekko 1.x does not have. */
    private static final List<String> NOT_PORTED =
            List.of("build-support/pekko", "build-support/bom/akka-2.6", "integrations/sharding");

    /** Files below it are appended to those with the same path in the copy. */
    private static final String ADDED = "build-support/pekko/added/";

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(swell[^<]*)<");

    /** Bytes. Larger files, such as heap dumps and logs, are no sources. */
    private static final long LARGEST_SOURCE = 16 << 20;

    private RenamedCopy() {}

    /** Takes the folder of the project and that of the copy. The copy for {@link PekkoTwo} has the same path with a 2 at its end. */
    public static void main(String[] arguments) throws IOException {
        Map<String, String> contents = contents(Path.of(arguments[0]).normalize());
        write(contents, Path.of(arguments[1]));
        write(forPekkoTwo(contents), Path.of(arguments[1] + "2"));
    }

    static void update(Path project, Path copy) throws IOException {
        write(contents(project), copy);
    }

    private static Map<String, String> forPekkoTwo(Map<String, String> contents) {
        PekkoTwo two = new PekkoTwo(contents.getOrDefault("build-support/bom/pom.xml", ""));
        Map<String, String> changed = new HashMap<>();
        contents.forEach((name, content) -> {
            if (two.has(name)) {
                changed.put(name, content.indexOf(0) >= 0 ? content : two.apply(name, content));
            }
        });
        return changed;
    }

    private static void write(Map<String, String> contents, Path copy) throws IOException {
        Set<Path> stale = new HashSet<>(files(Files.createDirectories(copy)));
        for (Map.Entry<String, String> file : contents.entrySet()) {
            Path target = copy.resolve(file.getKey());
            if (!stale.remove(target) || !read(target).equals(file.getValue())) {
                Files.createDirectories(target.getParent());
                Files.writeString(target, file.getValue(), ISO_8859_1);
                target.toFile().setExecutable(file.getValue().startsWith("#!"), false);
            }
        }
        for (Path file : stale) {
            Files.delete(file);
        }
    }

    /** What the files of the copy must contain, by their paths. */
    private static Map<String, String> contents(Path project) throws IOException {
        List<Path> sources = files(project);
        sources.removeIf(file -> file.toFile().length() > LARGEST_SOURCE);
        RenameRules rules = new RenameRules(artifacts(sources));
        Map<String, String> contents = new HashMap<>();
        Map<String, String> added = new HashMap<>();
        for (Path source : sources) {
            String name = project.relativize(source).toString().replace('\\', '/');
            String content = read(source);
            boolean isBinary = content.indexOf(0) >= 0;
            if (name.startsWith(ADDED)) {
                added.put(name.substring(ADDED.length()), content);
            } else if (isBinary || AS_THEY_ARE.matcher(name).matches()) {
                contents.put(name, content);
            } else if (NOT_PORTED.stream().noneMatch(module -> name.startsWith(module + "/"))) {
                String ported = content.replaceAll("<module>(" + String.join("|", NOT_PORTED) + ")</module>", "");
                contents.put(rules.apply(name), renamed(ported, rules));
            }
        }
        added.forEach((name, content) -> contents.merge(name, content, String::concat));
        return contents;
    }

    private static String renamed(String content, RenameRules rules) {
        Matcher kept = COMPARISON.matcher(content);
        return kept.find()
                ? rules.apply(content.substring(0, kept.start()))
                        + kept.group()
                        + rules.apply(content.substring(kept.end()))
                : rules.apply(content);
    }

    /** One character for each byte, so that any file is written as it was read. */
    private static String read(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }

    private static Set<String> artifacts(List<Path> files) throws IOException {
        Set<String> artifacts = new HashSet<>();
        for (Path file : files) {
            if (file.endsWith("pom.xml")) {
                ARTIFACT.matcher(Files.readString(file)).results().forEach(found -> artifacts.add(found.group(1)));
            }
        }
        return artifacts;
    }

    private static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (LEFT_OUT.contains(entry.getFileName().toString()) || Files.isSymbolicLink(entry)) {
                    continue;
                }
                files.addAll(Files.isDirectory(entry) ? files(entry) : List.of(entry));
            }
        }
        return files;
    }
}
