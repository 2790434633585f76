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
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;

/** The version that users have, built from the history of this checkout into {@code target}, where it stays. */
final class ReleasedVersion {

    /** Nodes of this commit and of the present one must work together in one cluster. */
    private static final String COMMIT = "e761ed2";

    private static final int LONGEST_BUILD_MINUTES = 20;

    private final Path checkout = Path.of("..").toAbsolutePath().normalize();
    private final Path folder = Path.of("target", "released", COMMIT).toAbsolutePath();

    private ReleasedVersion() {}

    /** Class path of its {@link FaultNode}. Skips the test if the history lacks the commit. */
    static String classPath() {
        try {
            return new ReleasedVersion().build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while the released version was built", e);
        }
    }

    private String build() throws IOException, InterruptedException {
        Path classes = folder.resolve("fault-nodes");
        if (!Files.exists(classes)) {
            requireHistory();
            Files.createDirectories(folder);
            Path archive = folder.resolve("sources.tar");
            run(checkout, "git", "archive", "--output=" + archive, COMMIT);
            run(folder, "tar", "xf", archive.toString());
            leaveOutLint();
            run(folder, folder.resolve("swell").toString(), "--help"); // builds, without installing anything
            compileFaultNode(classes);
        }
        return classes + File.pathSeparator + jars();
    }

    /** Error Prone changes no class, and takes most of the time of a build. */
    private void leaveOutLint() throws IOException {
        Path pom = folder.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceAll("<arg>-Xplugin:ErrorProne.*</arg>", ""));
        Files.write(folder.resolve(".mvn/jvm.config"), Files.readAllBytes(checkout.resolve(".mvn/jvm.config")));
    }

    private void requireHistory() throws IOException, InterruptedException {
        Process git;
        try {
            git = start(checkout, "git", "cat-file", "-e", COMMIT + "^{commit}");
        } catch (IOException e) {
            throw skipped("git is missing");
        }
        if (git.waitFor() != 0) {
            throw skipped("this checkout has no commit " + COMMIT + ", as a shallow clone or an archive");
        }
    }

    private static RuntimeException skipped(String why) {
        String message = "skipped: upgrades from the released version, since " + why;
        FaultCluster.print("upgrade", message);
        return Assumptions.abort(message);
    }

    /** Its own, since that of the present version may use what the released one does not have. */
    private void compileFaultNode(Path classes) throws IOException {
        Path tests = folder.resolve("embed/src/test/java");
        Path ready = Files.createDirectories(folder.resolve("fault-nodes.new"));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        List<String> options = List.of(
                "-proc:none",
                "-implicit:class",
                "-d",
                ready.toString(),
                "-cp",
                jars(),
                "-sourcepath",
                tests.toString());
        Stream<String> sources = Stream.of(FaultNode.class, TimedHandler.class)
                .map(type -> tests.resolve(type.getName().replace('.', '/') + ".java")
                        .toString());
        int code = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        Stream.concat(options.stream(), sources).toArray(String[]::new));
        assertThat(code).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        Files.move(ready, classes);
    }

    private String jars() throws IOException {
        try (Stream<Path> jars = Files.list(folder.resolve("node/target/app/current"))) {
            return jars.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static void run(Path in, String... command) throws IOException, InterruptedException {
        Process process = start(in, command);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(LONGEST_BUILD_MINUTES, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue())
                .as(String.join(" ", command) + ": " + output)
                .isZero();
    }

    private static Process start(Path in, String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(in.toFile())
                .redirectErrorStream(true)
                .start();
    }
}
