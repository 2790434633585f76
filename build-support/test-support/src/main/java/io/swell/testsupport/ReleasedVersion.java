package io.swell.testsupport;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The latest version that users have, for tests of upgrades. {@code .ci/released} builds it from the history of this checkout. In
 * a shallow clone or an archive, all methods skip the test.
 */
public final class ReleasedVersion {

    /** Nodes of this version and of the present one must work together in one cluster. */
    private static final String VERSION = "0.11";

    private static final String SCRIPT = ".ci/released";

    /** The script's exit code if the history lacks the version. */
    private static final int NO_HISTORY = 3;

    private ReleasedVersion() {}

    /** The jars of its modules and their libraries. */
    public static String classPath() {
        try (Stream<Path> jars = Files.list(folder().resolve("jars"))) {
            return jars.map(Path::toString).sorted().collect(Collectors.joining(File.pathSeparator));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its jars, followed by the folder that has this class. The class then runs on the released version. */
    public static String classPathWith(Class<?> test) {
        try {
            return classPath()
                    + File.pathSeparator
                    + Path.of(test.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** The folder that has its {@code jars} and {@code sources}. */
    public static Path folder() {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve(SCRIPT))) {
            root = requireNonNull(root.getParent(), "no " + SCRIPT);
        }
        try {
            Process script = new ProcessBuilder("bash", root.resolve(SCRIPT).toString(), VERSION)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int code = script.waitFor();
            Assumptions.assumeTrue(code != NO_HISTORY, "skipped: upgrades, since " + output);
            assertThat(code).as(output).isZero();
            return root.resolve("target/released").resolve(VERSION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while the released version was built", e);
        }
    }
}
