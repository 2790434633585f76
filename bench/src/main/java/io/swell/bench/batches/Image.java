package io.swell.bench.batches;

import io.swell.Prepare;
import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What each real JVM starts from, as a pod does from its image: the bench's jars, and the AOT cache that {@link Prepare} makes of them. */
final class Image {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private Image() {}

    /** The command up to further options. The cache lasts until the next build. */
    static synchronized List<String> java() {
        Path folder = Path.of(System.getProperty("bench.root"), "bench", "target", "app", "start");
        if (!Files.exists(folder.resolve("options"))) {
            prepare(folder);
        }
        // The JVM would warn on the stream of the answers.
        return List.of(JAVA, "@" + folder.resolve("options"), "-Xlog:disable");
    }

    private static void prepare(Path folder) {
        System.out.println("making an AOT cache");
        try {
            Process process = new ProcessBuilder(
                            JAVA,
                            "-Xmx" + Platform.HEAP_MIB + "m",
                            "--sun-misc-unsafe-memory-access=allow",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Prepare.class.getName(),
                            folder.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            BenchFailure.unless(process.onExit().join().exitValue() == 0, "the AOT cache could not be made");
        } catch (IOException e) {
            throw new BenchFailure("cannot start Java: " + e, e);
        }
    }
}
