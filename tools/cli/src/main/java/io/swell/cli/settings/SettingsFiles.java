package io.swell.cli.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import io.swell.node.NodeMain;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.config.properties.Property;
import io.swell.shared.config.properties.PropertyTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the file of a command, which is HOCON or has the settings of a Spring application. */
public final class SettingsFiles {

    /** Only the starter knows these keys of {@code swell}. */
    private static final List<String> OF_STARTER = List.of("spring", "enabled");

    private SettingsFiles() {}

    public static ConfigurationFile read(Path file) {
        return read(file, section -> !OF_STARTER.contains(section), System.getenv());
    }

    /** Leaves out Spring's other properties, whose placeholders may have values only where the application runs. */
    public static ConfigurationFile readManagement(Path file) {
        return read(file, "management"::equals, System.getenv());
    }

    static ConfigurationFile read(Path file, Predicate<String> sections, Map<String, String> environment) {
        if (!isOfSpring(file)) {
            return ConfigurationFile.read(file);
        }
        Map<String, String> variables = new HashMap<>(environment);
        System.getProperties().forEach((name, value) -> variables.put(name.toString(), value.toString()));
        ActiveDocuments active = ActiveDocuments.of(file, variables);
        List<List<Property>> sources = Stream.concat(
                        active.documents().stream().map(SettingsFiles::propertiesOf),
                        Stream.of(propertiesOf(environment)))
                .map(source -> source.filter(it ->
                                sections.test(it.words().get(1)) || (sections.test("deployments") && namesServer(it)))
                        .toList())
                .toList();
        Optional<ConfigurationFile> hocon = Optional.of(file.resolveSibling("application.conf"))
                .filter(Files::exists)
                .map(ConfigurationFile::read);
        Config below = hocon.map(ConfigurationFile::config).orElse(ConfigFactory.empty());
        List<String> notes = new ArrayList<>(active.notes());
        hocon.ifPresent(it -> notes.addAll(it.notes()));
        Config properties = PropertyTree.merge(sources, NodeMain.withDefaults(below), active.placeholders()::resolve);
        Config withServers = ServerDeployments.withSprings(properties).withoutPath("swell.spring");
        return ConfigurationFile.of(file, withServers.withFallback(below), notes);
    }

    private static boolean namesServer(Property property) {
        return String.join(".", property.words()).matches("(?i)swell\\.spring\\.(web|grpc)\\.deployment");
    }

    private static Stream<Property> propertiesOf(Document document) {
        return document.entries().entrySet().stream()
                .flatMap(it -> Property.of(it.getKey(), false, it.getValue()::value, it.getValue()::origin).stream());
    }

    private static Stream<Property> propertiesOf(Map<String, String> environment) {
        return environment.entrySet().stream()
                .flatMap(it -> Property.of(
                        it.getKey(),
                        true,
                        it::getValue,
                        () -> ConfigOriginFactory.newSimple("environment variable " + it.getKey()))
                        .stream());
    }

    /** Other properties than Spring's may declare deployments without {@code swell}, as HOCON may. */
    public static boolean isOfSpring(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        if (!Files.isRegularFile(file) || !name.matches(".*\\.(ya?ml|properties)")) {
            return false;
        } else if (name.startsWith("application") || !name.endsWith(".properties")) {
            return true;
        }
        try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
            return lines.anyMatch(
                    line -> line.startsWith("spring.") || (line.startsWith("swell.") && line.contains("${")));
        } catch (IOException reportedWhenRead) {
            return false;
        }
    }

    /** The settings of the Spring application in the working directory. */
    public static Optional<Path> ofSpringProject() {
        return Stream.of("", "config", "src/main/resources", "src/main/resources/config")
                .flatMap(folder -> ActiveDocuments.USUAL_NAMES.stream().map(name -> Path.of(folder, name)))
                .filter(Files::exists)
                .findFirst();
    }
}
