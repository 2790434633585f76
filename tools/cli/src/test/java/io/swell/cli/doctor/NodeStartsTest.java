package io.swell.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStartsTest {

    @TempDir
    private Path folder;

    @Test
    void aProgramThatLeavesTheSystemToSwellNeedsNoInclude() throws IOException {
        Path classes = compiled("io.swell.Swell.node()");
        Path jar = folder.resolve("shop.jar");
        run("jar", "cf", jar.toString(), "-C", classes.toString(), ".");

        assertThat(findings(classes)).isEmpty();
        assertThat(findings(jar)).isEmpty();
    }

    @Test
    void aProgramWithItsOwnSystemIsToldOfTheInclude() throws IOException {
        Path classes = compiled("io.swell.Swell.node((akka.actor.typed.ActorSystem<?>) null)");

        assertThat(findings(classes)).singleElement().asString().contains("include \"swell-node.conf\"");
    }

    @Test
    void swellsOwnClassesStartNoNode() throws URISyntaxException {
        URL own = Swell.class.getProtectionDomain().getCodeSource().getLocation();

        assertThat(NodeStarts.withoutSystem(Path.of(own.toURI()))).isFalse();
    }

    private static List<String> findings(Path entry) throws IOException {
        try (URLClassLoader entries =
                new URLClassLoader(new URL[] {entry.toUri().toURL()}, null)) {
            return NodeSetup.ofService(
                            ConfigFactory.parseString("akka.cluster.seed-nodes = [\"akka://shop@127.0.0.1:25520\"]"),
                            new ServiceClassPath(entries),
                            Optional.empty())
                    .findings();
        }
    }

    private Path compiled(String builder) throws IOException {
        Path source = Files.writeString(
                folder.resolve("Shop.java"), "class Shop { Object swell = " + builder + ".start(); }");
        Path classes = folder.resolve("classes");
        run(
                "javac",
                "-proc:none",
                "-cp",
                ForkedJvmCommand.testsClassPath(),
                "-d",
                classes.toString(),
                source.toString());
        return classes;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
