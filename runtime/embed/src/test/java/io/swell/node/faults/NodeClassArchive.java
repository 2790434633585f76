package io.swell.node.faults;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Halves the CPU time of a {@link FaultNode}'s start with class-data sharing. Nodes that start before the archive exists do without. */
final class NodeClassArchive {

    private static final List<String> ENTRIES =
            List.of(ForkedJvmCommand.testsClassPath().split(File.pathSeparator));
    private static final List<String> JARS =
            ENTRIES.stream().filter(entry -> entry.endsWith(".jar")).toList();

    /** With the jars first, since Java archives no folder, and accepts further entries only at the end. */
    private static final String CLASS_PATH =
            Stream.concat(JARS.stream(), ENTRIES.stream()).distinct().collect(Collectors.joining(File.pathSeparator));

    private static final int BUILD = JARS.stream()
            .map(jar -> jar + new File(jar).lastModified())
            .toList()
            .hashCode();
    private static final Path FOLDER = Path.of("target", "node-classes-" + Integer.toHexString(BUILD));
    private static final Path LIST = FOLDER.resolve("classes.txt");
    private static final Path ARCHIVE = FOLDER.resolve("classes.jsa");

    private boolean hasListingNode;

    /** The first node of a build lists the classes that it loads; later nodes use their archive. */
    void addTo(ForkedJvmCommand node) {
        node.classPath(CLASS_PATH);
        if (FOLDER.toFile().mkdir()) {
            hasListingNode = true;
            node.jvmFlags("-XX:DumpLoadedClassList=" + LIST);
        } else if (Files.exists(ARCHIVE)) {
            node.jvmFlags("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:cds=off");
        }
    }

    /** Writes the archive if one of these nodes has listed its classes. */
    void nodesEnded() {
        if (!hasListingNode) {
            return;
        }
        Path unfinished = FOLDER.resolve("unfinished.jsa");
        try {
            String listed = Files.readString(LIST);
            Files.writeString(
                    LIST, listed.substring(0, listed.lastIndexOf('\n') + 1)); // a kill may have cut off a line
            try (ForkedJvm dump = ForkedJvm.of(FaultNode.class)
                    .classPath(String.join(File.pathSeparator, JARS))
                    .jvmFlags("-Xshare:dump", "-XX:SharedClassListFile=" + LIST, "-XX:SharedArchiveFile=" + unfinished)
                    .start("archive")) {
                if (dump.awaitExit(FaultCluster.LONG) == 0) {
                    Files.move(unfinished, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
