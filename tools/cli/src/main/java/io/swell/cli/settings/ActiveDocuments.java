package io.swell.cli.settings;

import io.swell.shared.input.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the documents that Spring Boot would use beside a file: those of its profiles and imports. */
final class ActiveDocuments {

    /** A later one takes precedence. */
    static final List<String> USUAL_NAMES = List.of("application.yaml", "application.yml", "application.properties");

    private static final Pattern USUAL = Pattern.compile("application(?:-(.+))?\\.(?:ya?ml|properties)");
    private static final String IMPORT = "spring.config.import";
    private static final Pattern IMPORTED_FILE = Pattern.compile(
            "(?<optional>optional:)?(?<kind>classpath:/?|file:)?(?<path>[^:\\[*]+)(?:\\[(?<ending>\\.\\w+)])?");

    private final Path given;
    private final Map<String, String> variables;

    /** Empty in the first pass, which finds them. */
    private final Optional<ActiveProfiles> profiles;

    private final Set<Path> seen = new HashSet<>();
    private final List<Document> documents = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private ActiveDocuments(Path given, Map<String, String> variables, Optional<ActiveProfiles> profiles) {
        this.given = given;
        this.variables = variables;
        this.profiles = profiles;
    }

    static ActiveDocuments of(Path file, Map<String, String> variables) {
        Matcher usual = USUAL.matcher(String.valueOf(file.getFileName()));
        List<Path> files = new ArrayList<>();
        if (usual.matches()) {
            List.of("", "config/")
                    .forEach(folder -> USUAL_NAMES.forEach(name -> files.add(file.resolveSibling(folder + name))));
        } else {
            files.add(file);
        }
        ActiveDocuments plain = new ActiveDocuments(file, variables, Optional.empty());
        plain.addWithProfiles(files, "");
        ActiveProfiles profiles =
                ActiveProfiles.of(plain.placeholders(), Optional.ofNullable(usual.matches() ? usual.group(1) : null));
        ActiveDocuments all = new ActiveDocuments(file, variables, Optional.of(profiles));
        all.addWithProfiles(files, "");
        return all;
    }

    /** A later one takes precedence. */
    List<Document> documents() {
        return documents;
    }

    /** The imports that were not read, one sentence each. */
    List<String> notes() {
        return notes;
    }

    Placeholders placeholders() {
        return new Placeholders(documents, variables);
    }

    /** @param ending gives the format of files whose names do not; otherwise empty */
    private void addWithProfiles(List<Path> files, String ending) {
        files.forEach(file -> add(file, ending));
        for (String profile : profiles.map(ActiveProfiles::names).orElse(Set.of())) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName())
                        .replaceFirst("(\\.\\w+)?$", "-" + Matcher.quoteReplacement(profile) + "$0");
                add(file.resolveSibling(name), ending);
            }
        }
    }

    private void add(Path file, String ending) {
        if (!Files.exists(file) || !seen.add(file.toAbsolutePath().normalize())) {
            return;
        }
        for (Document document :
                Document.allOf(file, !(file + ending).toLowerCase(Locale.ROOT).endsWith(".properties"))) {
            Placeholders own = new Placeholders(List.of(document), Map.of());
            if (isActive(own)) {
                documents.add(document);
                placeholders().list(IMPORT, own.written(IMPORT)).forEach(location -> addImport(location, file));
            }
        }
    }

    private boolean isActive(Placeholders own) {
        if (!own.written("spring.profiles").isEmpty()) {
            throw BadInput.of(
                    "spring.profiles",
                    "must be written as " + ActiveProfiles.CONDITION,
                    own.written("spring.profiles"));
        }
        List<String> expressions = own.list(ActiveProfiles.CONDITION);
        String platform = own.written("spring.config.activate.on-cloud-platform");
        String detected = variables.containsKey("KUBERNETES_SERVICE_HOST") ? "kubernetes" : "none";
        return (expressions.isEmpty()
                        || profiles.filter(it -> expressions.stream().anyMatch(it::match))
                                .isPresent())
                && (platform.isEmpty()
                        || platform.equalsIgnoreCase(
                                placeholders().resolve("${spring.main.cloud-platform:" + detected + "}")));
    }

    private void addImport(String location, Path importing) {
        Matcher parts = IMPORTED_FILE.matcher(location);
        if (!parts.matches()) {
            notes.add(importing + " imports " + location.replaceFirst("://.*", "")
                    + ", which is not read: commands import only files");
            return;
        }
        String kind = parts.group("kind");
        String path = parts.group("path");
        Path file = "file:".equals(kind) ? Path.of(path) : (kind == null ? importing : given).resolveSibling(path);
        if (parts.group("optional") == null && !Files.exists(file)) {
            throw BadInput.of(IMPORT + " in " + importing, "must name a file that exists", location);
        }
        addWithProfiles(
                path.endsWith("/") ? USUAL_NAMES.stream().map(file::resolve).toList() : List.of(file),
                Objects.requireNonNullElse(parts.group("ending"), ""));
    }
}
