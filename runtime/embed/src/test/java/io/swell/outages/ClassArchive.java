package io.swell.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Java's class data sharing for the nodes, since loading classes is a large part of what an outage costs. It works only with jars. */
final class ClassArchive {

    private final Path file;
    private final String classPath;

    ClassArchive(Path folder) {
        this.file = folder.resolve("nodes.jsa");
        List<String> jars = new ArrayList<>();
        for (String entry : ForkedJvmCommand.testsClassPath().split(File.pathSeparator, -1)) {
            if (Files.isRegularFile(Path.of(entry))) {
                jars.add(entry);
            } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                jars.add(pack(entry, folder.resolve(jars.size() + ".jar").toString()));
            }
        }
        this.classPath = String.join(File.pathSeparator, jars);
    }

    private static String pack(String classes, String jar) {
        int code = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "-c0Mf", jar, "-C", classes, ".");
        assertThat(code).as("exit code of jar").isZero();
        return jar;
    }

    /** For a JVM that writes the archive when it ends. */
    ForkedJvmCommand writing(ForkedJvmCommand command) {
        return command.classPath(classPath).jvmFlags("-XX:ArchiveClassesAtExit=" + file, "-Xlog:cds*=off");
    }

    ForkedJvmCommand reading(ForkedJvmCommand command) {
        return command.classPath(classPath).jvmFlags("-XX:SharedArchiveFile=" + file);
    }
}
