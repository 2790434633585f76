package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The starter uses the API, like a library from outside of this project, and only a few internal types. */
class PublicApiTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(io\\.swell[a-z.]*)` \\| ([^|]+) \\|");

    /** The name of the method or constructor below a Javadoc comment that has the tag {@code @hidden}. */
    private static final Pattern HIDDEN = Pattern.compile("(?s)\\* @hidden\\b.*?\\*/.*?(?<![@\\w])(\\w+)\\(");

    /** To tell whether a run needs a node and when that has joined, to end it within a shutdown hook, to tell whether methods
     * have a deadline, and to add HikariCP's waits to a call. */
    private static final Set<String> INTERNAL = Set.of(
            "SwellSettings",
            "ManagementSettings",
            "WebStarter",
            "Joining",
            "FirstRuns",
            "SystemEnd",
            "CallWaits",
            "LongestJob",
            "OwnWork");

    private final JavaClasses starter = new ClassFileImporter()
            .importUrl(
                    SwellDeployment.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void usesOnlyTypesThatTheApiLists() throws IOException {
        String api = Files.readString(Path.of("../../docs/reference/api.md"));

        assertThat(starter.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(PublicApiTest::isOfOtherModule)
                        // The starter's own rules, which it shares with the commands.
                        .filter(type -> !type.getPackageName().equals("io.swell.shared.config.properties"))
                        .distinct())
                .hasSizeGreaterThan(10)
                .allMatch(type -> isListed(type, api) || INTERNAL.contains(type.getSimpleName()));
    }

    @Test
    void callsNoHiddenMember() throws IOException {
        Set<String> hidden = hiddenMembers();
        assertThat(hidden).contains("Swell.controller", "ServiceMethod.returns", "DeploymentHandle.DeploymentHandle");

        assertThat(starter.stream()
                        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                        .filter(access -> isOfOtherModule(access.getTargetOwner()))
                        .map(access -> {
                            String owner = access.getTargetOwner().getSimpleName();
                            return owner + "." + access.getName().replace("<init>", owner);
                        }))
                .contains("NodeBuilder.start")
                .doesNotContainAnyElementsOf(hidden);
    }

    /** As {@code Class.member}. The tag exists only in the sources, so these are read. */
    private static Set<String> hiddenMembers() throws IOException {
        Set<String> hidden = new HashSet<>();
        try (Stream<Path> modules = Files.walk(Path.of("../.."), 2)) {
            for (Path sources : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(sources)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        String type = file.getFileName().toString().replace(".java", "");
                        HIDDEN.matcher(Files.readString(file))
                                .results()
                                .forEach(member -> hidden.add(type + "." + member.group(1)));
                    }
                }
            }
        }
        return hidden;
    }

    private static boolean isOfOtherModule(JavaClass type) {
        return type.getName().startsWith("io.swell.") && !type.getName().startsWith("io.swell.spring.");
    }

    private static boolean isListed(JavaClass type, String api) {
        String outermost = type.getName().replaceAll(".*\\.|\\$.*", "");
        String nested = type.getName().replaceAll(".*\\.", "").replace('$', '.');
        return ROW.matcher(api)
                .results()
                .filter(row -> row.group(1).equals(type.getPackageName()))
                .anyMatch(row -> row.group(2).equals("all")
                        || row.group(2).contains("`" + outermost + "`")
                        || row.group(2).contains("`" + nested + "`"));
    }
}
