package io.swell.bench.jvm;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lets a {@link ChildJvm} run this version's bench code with another version of Swell. */
public final class OtherVersion {

    /** By this factor the present version may be slower; less than that is noise. */
    public static final double TOLERANCE = 1.1;

    private OtherVersion() {}

    /** The JVM options for the version in this checkout, which must have a built bench. */
    public static List<String> options(Path checkout) {
        Path libraries = checkout.resolve("bench/target/app");
        BenchFailure.unless(
                Files.isRegularFile(libraries.resolve("complete")),
                checkout + " has no built bench; run bench/run there first");
        return withJars(libraries);
    }

    /** The JVM options for the version whose jars and libraries are in this folder. */
    public static List<String> withJars(Path libraries) {
        BenchFailure.unless(Files.isDirectory(libraries), libraries + " is no folder");
        String bench = OtherVersion.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        return List.of("-cp", bench + File.pathSeparator + libraries + "/*");
    }
}
