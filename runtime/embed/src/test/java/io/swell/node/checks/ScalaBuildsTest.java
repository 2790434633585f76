package io.swell.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.cluster.typed.Cluster;
import akka.http.javadsl.Http;
import akka.serialization.jackson.JacksonSerializer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With folders in place of jars. {@code .ci/install} runs nodes with the real ones. */
class ScalaBuildsTest {

    @TempDir
    Path folder;

    @Test
    void oneBuildIsAcceptedAlsoIfItIsThereTwice() throws IOException {
        assertThat(ScalaBuilds.problemOf(getClass().getClassLoader())).isEmpty();
        assertThat(problemOf(build("a", false), build("b", false))).isEmpty();
        assertThat(problemOf(build("c", true), build("d", true))).isEmpty();
    }

    @Test
    void bothBuildsAreRefusedWithTheCure() throws IOException {
        assertThat(problemOf(build("a", false), build("b", true)).orElseThrow())
                .contains("for Scala 3 and for Scala 2.13", "io.swell:swell-scala3-bom");
    }

    @Test
    void aForgottenLibraryIsNamed() throws IOException {
        URL build = build("a", true);
        Files.delete(file("a", Http.class, ".class"));

        assertThat(problemOf(build).orElseThrow()).contains("akka-http-core_3");
    }

    @Test
    void theBomForScala3HasTheArtifactsAndTheJacksonOfTheOther() throws IOException {
        List<String> notNamedByUsers =
                List.of("node", "shared", "json", "actor", "services", "workers", "simulator", "bom");
        Pattern fact = Pattern.compile("<artifactId>swell[^<]*|<jackson.version>[^<]*");

        assertThat(fact.matcher(Files.readString(Path.of("../../build-support/bom/pom.xml")))
                        .results()
                        .map(found -> found.group() + "<")
                        .filter(it -> notNamedByUsers.stream().noneMatch(end -> it.endsWith("-" + end + "<"))))
                .isNotEmpty()
                .allMatch(
                        Files.readString(Path.of("../../build-support/bom/scala3/pom.xml"))::contains,
                        "is in the BOM for Scala 3");
    }

    private URL build(String name, boolean isForScala3) throws IOException {
        for (Class<?> type : List.of(ActorRef.class, Cluster.class, JacksonSerializer.class, Http.class)) {
            Files.createFile(file(name, type, ".class"));
            if (isForScala3) {
                Files.createFile(file(name, type, ".tasty"));
            }
        }
        return folder.resolve(name).toUri().toURL();
    }

    private Path file(String build, Class<?> type, String ending) throws IOException {
        Path file = folder.resolve(build).resolve(type.getName().replace('.', '/') + ending);
        Files.createDirectories(file.getParent());
        return file;
    }

    private static Optional<String> problemOf(URL... entries) throws IOException {
        try (var classes = new URLClassLoader(entries, null)) {
            return ScalaBuilds.problemOf(classes);
        }
    }
}
