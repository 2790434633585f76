package io.swell.cli;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.swell.shared.annotation.InternalApi;
import io.swell.testsupport.PurePackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/api.md and the code agree on what is API. {@code .ci/javadoc} checks that the API needs no further type. */
class ApiListTest {

    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(io\\.swell[a-z.]*)` \\| ([^|]+) \\|");
    private static final Pattern INTERNAL = Pattern.compile("(?i)\\binternal\\b");
    private static final List<String> ALL = List.of("all");
    private static final Pattern MARK = Pattern.compile("(?m)^\\s*@InternalApi\\b");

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

    @Test
    void inAPackageWithApiEachPublicTypeIsEitherApiOrMarkedInternal() throws IOException {
        JavaClasses all = PurePackages.classesOf("io.swell");
        Set<JavaClass> promised = listedIn(api(), all);
        Set<String> mixed = mixedPackages();
        List<JavaClass> types = all.stream()
                .filter(type -> mixed.contains(type.getPackageName()) && isPublic(type))
                .toList();

        assertThat(types).extracting(JavaClass::getPackageName).containsAll(mixed);
        assertThat(types.stream().filter(type -> !promised.contains(type) && !isMarkedInternal(type)))
                .extracting(JavaClass::getName)
                .as("types that must either have @InternalApi, or be listed in docs/reference/api.md")
                .isEmpty();
        assertThat(types.stream().filter(type -> promised.contains(type) && isMarkedInternal(type)))
                .extracting(JavaClass::getName)
                .as("types under @InternalApi that docs/reference/api.md lists")
                .isEmpty();
    }

    @Test
    void noTypeIsMarkedInAPackageThatIsAllApiOrAllInternal() throws IOException {
        Map<String, List<Path>> packages = packages();
        packages.keySet().removeAll(mixedPackages());
        for (Path file : packages.values().stream().flatMap(List::stream).toList()) {
            assertThat(MARK.matcher(Files.readString(file)).find())
                    .as("@InternalApi in %s", file)
                    .isFalse();
        }
    }

    private static Set<JavaClass> listedIn(Map<String, List<String>> rows, JavaClasses all) {
        return all.stream()
                .filter(type -> rows.getOrDefault(type.getPackageName(), List.of()).stream()
                        .anyMatch(name -> ALL.contains(name)
                                || withOuter(type).map(ApiListTest::inPackage).anyMatch(name::equals)))
                .collect(toSet());
    }

    private static String inPackage(JavaClass type) {
        return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    }

    private static boolean isMarkedInternal(JavaClass type) {
        List<String> names = withOuter(type).map(JavaClass::getName).toList();
        return withOuter(type)
                .flatMap(each -> each.tryGetAnnotationOfType(InternalApi.class).stream())
                .anyMatch(mark -> Stream.of(mark.except()).map(Class::getName).noneMatch(names::contains));
    }

    private static boolean isPublic(JavaClass type) {
        return withOuter(type).allMatch(each -> each.getModifiers().contains(JavaModifier.PUBLIC));
    }

    /** The type, and the types in which it is nested. */
    private static Stream<JavaClass> withOuter(JavaClass type) {
        return Stream.concat(Stream.of(type), type.getEnclosingClass().stream().flatMap(ApiListTest::withOuter));
    }

    /** The packages of which only some types are listed. */
    private static Set<String> mixedPackages() throws IOException {
        Map<String, List<String>> api = api();
        api.values().removeIf(ALL::equals);
        return api.keySet();
    }

    /** The listed types by package. */
    private static Map<String, List<String>> api() throws IOException {
        Map<String, List<String>> types = new LinkedHashMap<>();
        Matcher row = ROW.matcher(Files.readString(ROOT.resolve("docs/reference/api.md")));
        while (row.find()) {
            types.computeIfAbsent(row.group(1), name -> new ArrayList<>())
                    .addAll(List.of(row.group(2).replace("`", "").split(", ")));
        }
        return types;
    }

    /** The main sources of all modules by package. */
    private static Map<String, List<Path>> packages() throws IOException {
        Map<String, List<Path>> packages = new TreeMap<>();
        Matcher module = Pattern.compile("<module>(.*)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")));
        while (module.find()) {
            Path sources = ROOT.resolve(module.group(1)).resolve("src/main/java");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(Files::isRegularFile)
                            .forEach(file -> packages.computeIfAbsent(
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
