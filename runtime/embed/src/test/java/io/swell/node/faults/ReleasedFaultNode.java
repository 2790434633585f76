package io.swell.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ReleasedVersion;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The {@link FaultNode} of the {@link ReleasedVersion}. */
final class ReleasedFaultNode {

    private ReleasedFaultNode() {}

    /** Its class path, followed by the present tests' classes for providers and handlers. */
    static String classPath() {
        String libraries = ReleasedVersion.classPathWith(FaultNode.class);
        Path classes = ReleasedVersion.folder().resolve("fault-nodes");
        try {
            if (!Files.exists(classes)) {
                compileFaultNode(classes.resolveSibling("sources"), ReleasedVersion.classPath(), classes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return classes + File.pathSeparator + libraries;
    }

    /** Its own, since that of the present version may use what the released one does not have. */
    private static void compileFaultNode(Path sources, String jars, Path classes) throws IOException {
        Path tests = sources.resolve("runtime/embed/src/test/java");
        Path ready = Files.createTempDirectory(classes.getParent(), "fault-nodes");
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String sourcePath = tests + File.pathSeparator + sources.resolve("build-support/test-support/src/main/java");
        List<String> options = List.of(
                "-proc:none", "-implicit:class", "-d", ready.toString(), "-cp", jars, "-sourcepath", sourcePath);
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
        try {
            Files.move(ready, classes, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            assertThat(classes)
                    .as("compiled meanwhile by a test in another JVM: " + e)
                    .isDirectory();
        }
    }
}
