package io.swell.bench.batches;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An AppCDS archive of the nodes' classes, which saves much of the CPU time of each start. It lies beside the jars, and goes with them. */
final class ClassArchive {

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private ClassArchive() {}

    /** The option that uses it. The first call after a build makes it. */
    static String option() {
        Path archive =
                Path.of(System.getProperty("bench.root"), "bench/target/app/batches-" + Runtime.version() + ".jsa");
        if (!Files.exists(archive)) {
            try {
                make(archive);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchFailure("interrupted while the class archive was made", e);
            }
        }
        return "-XX:SharedArchiveFile=" + archive;
    }

    private static void make(Path archive) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(archive.getParent(), "classes-");
        Path made = folder.resolve("made.jsa");
        List<String> dump = new ArrayList<>(LimitedCluster.JAVA);
        dump.addAll(List.of(
                "-Xshare:dump", "-XX:SharedClassListFile=" + loadedClasses(folder), "-XX:SharedArchiveFile=" + made));
        Path log = folder.resolve("dump.log");
        Process process = new ProcessBuilder(dump)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        BenchFailure.unless(process.waitFor() == 0, "cannot make the class archive; see " + log);
        Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
        try (Stream<Path> files = Files.list(folder)) {
            files.forEach(file -> file.toFile().delete());
        }
        Files.delete(folder);
    }

    /** Lists those of a first node that sends jobs, and of a second one that joins. */
    private static Path loadedClasses(Path folder) throws IOException {
        List<Job> jobs = BenchBatch.paced(BenchBatch.computing(0.01, true), 0, (double) PATIENCE.toSeconds(), 0.05);
        try (LimitedCluster cluster = new LimitedCluster(
                new BenchBatch("", "", JobWay.ROUTER, BenchBatch.USUAL_WAIT, jobs, List.of(0.0), 0),
                1,
                List.of("-XX:DumpLoadedClassList=" + folder.resolve("%p.txt")),
                "swell.node-pools.pool.min-nodes = 1")) {
            cluster.jvm().ask("begin");
            long began = System.nanoTime();
            while (cluster.pool().stream().allMatch(node -> node.joinedNanos().isEmpty())) {
                BenchFailure.unless(System.nanoTime() - began < PATIENCE.toNanos(), "no node of the pool joins");
                Rig.sleep(LOOK);
            }
            Rig.sleep(Duration.ofSeconds(2)); // for its first actor and messages
            cluster.jvm().ask("status");
        }
        Set<String> classes = new LinkedHashSet<>();
        try (Stream<Path> lists = Files.list(folder)) {
            for (Path list : lists.toList()) {
                // Newer JDKs number the classes of each list, and name their sources by those numbers.
                Files.readAllLines(list).stream()
                        .filter(line -> !line.contains(" source: "))
                        .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
            }
        }
        return Files.write(folder.resolve("all.txt"), classes);
    }
}
