package io.swell.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;

/** The latest version that users have. {@code .ci/released} builds it from the history of this checkout. */
final class ReleasedVersion {

    /** Nodes of this version and of the present one must work together in one cluster. */
    private static final String VERSION = "0.2";

    /** The script's exit code if the history lacks the version. */
    private static final int NO_HISTORY = 3;

    private ReleasedVersion() {}

    /** Class path of its {@link FaultNode}. Skips the test in a shallow clone or an archive. */
    static String classPath() {
        try {
            Path jars = build();
            String libraries = nodeJars(jars);
            Path classes = jars.resolveSibling("fault-nodes");
            if (!Files.exists(classes)) {
                compileFaultNode(jars.resolveSibling("sources"), libraries, classes);
            }
            return classes + File.pathSeparator + libraries;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while the released version was built", e);
        }
    }

    /** Returns the folder of its jars. */
    private static Path build() throws IOException, InterruptedException {
        Process script = new ProcessBuilder("bash", "../.ci/released", VERSION)
                .redirectErrorStream(true)
                .start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int code = script.waitFor();
        Assumptions.assumeTrue(code != NO_HISTORY, "skipped: upgrades, since " + output);
        assertThat(code).as(output).isZero();
        return Path.of(output.substring(output.indexOf('/', output.lastIndexOf('\n'))));
    }

    /** Its own, since that of the present version may use what the released one does not have. */
    private static void compileFaultNode(Path sources, String jars, Path classes) throws IOException {
        Path tests = sources.resolve("embed/src/test/java");
        Path ready = Files.createDirectories(classes.resolveSibling("fault-nodes.new"));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        List<String> options = List.of(
                "-proc:none", "-implicit:class", "-d", ready.toString(), "-cp", jars, "-sourcepath", tests.toString());
        Stream<String> files = Stream.of(FaultNode.class, TimedHandler.class)
                .map(type -> tests.resolve(type.getName().replace('.', '/') + ".java")
                        .toString());
        int code = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        Stream.concat(options.stream(), files).toArray(String[]::new));
        assertThat(code).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        Files.move(ready, classes);
    }

    private static String nodeJars(Path folder) throws IOException {
        try (Stream<Path> jars = Files.list(folder)) {
            return jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }
}
