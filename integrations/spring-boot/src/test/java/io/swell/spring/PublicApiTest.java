package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The starter could have been written outside of this project. */
class PublicApiTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(io\\.swell[a-z.]*)` \\| ([^|]+) \\|");

    /** Public members of the API's classes that are marked {@code @hidden}. */
    private static final List<String> HIDDEN = List.of("controller", "handleBehavior", "restWith", "createSystem");

    private final JavaClasses starter = new ClassFileImporter()
            .importUrl(
                    SwellDeployment.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void usesOnlyTypesThatTheApiLists() throws IOException {
        String api = Files.readString(Path.of("../../docs/api.md"));

        assertThat(starter.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(PublicApiTest::isOfOtherModule)
                        .distinct())
                .hasSizeGreaterThan(10)
                .allMatch(type -> isListed(type, api));
    }

    @Test
    void callsNoHiddenMember() {
        assertThat(starter.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> isOfOtherModule(access.getTargetOwner()))
                        .map(access -> access.getName()))
                .contains("start")
                .doesNotContainAnyElementsOf(HIDDEN);
    }

    private static boolean isOfOtherModule(JavaClass type) {
        return type.getName().startsWith("io.swell.") && !type.getName().startsWith("io.swell.spring.");
    }

    private static boolean isListed(JavaClass type, String api) {
        String outermost = type.getName().replaceAll(".*\\.|\\$.*", "");
        return ROW.matcher(api)
                .results()
                .filter(row -> row.group(1).equals(type.getPackageName()))
                .anyMatch(row -> row.group(2).equals("all") || row.group(2).contains("`" + outermost + "`"));
    }
}
