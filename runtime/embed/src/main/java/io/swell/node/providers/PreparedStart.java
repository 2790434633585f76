package io.swell.node.providers;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * A folder with an AOT cache that is made ahead of time, as in an image. Its argument file {@code options} names the cache and each
 * jar, since Java demands the jars in one order, and a wildcard has another on each file system. Its file {@code jars} has their
 * checksums, since Java would run the old code of a replaced jar.
 */
public final class PreparedStart {

    /** The system property with the path of the checksums. */
    private static final String JARS = "io.swell.prepared";

    private PreparedStart() {}

    /**
     * Fills the folder, for JVMs with the options and class path of this one. Returns the argument file.
     *
     * @throws IOException with the reason why they can have no cache
     */
    public static Path make(Path folder) throws IOException, InterruptedException {
        return make(folder.toAbsolutePath(), JavaCommand.likeThisOne(ClassLoader.getSystemClassLoader(), List.of()));
    }

    static Path make(Path folder, JavaCommand plain) throws IOException, InterruptedException {
        CacheMaker maker = CacheMaker.of(plain);
        Path options = Files.createDirectories(folder).resolve("options");
        Path cache = folder.resolve("cache.aot");
        Path jars = folder.resolve("jars");
        Files.deleteIfExists(options);
        Files.deleteIfExists(cache); // a running JVM keeps the old one
        Properties checksums = new Properties();
        for (Path jar : maker.path().allJars()) {
            checksums.put(jar.toString(), CacheFolder.checksum(jar));
        }
        maker.make(cache, folder.resolve("log"));
        try (OutputStream out = Files.newOutputStream(jars)) {
            checksums.store(out, null);
        }
        List<String> all = new ArrayList<>(maker.shaping());
        all.addAll(List.of(CacheMaker.OPTION + cache, "-D" + JARS + "=" + jars));
        all.addAll(List.of("-cp", String.join(File.pathSeparator, maker.path().whole())));
        return OptionsFile.write(all, options).path();
    }

    /** Whether this JVM was started with such a folder. */
    static boolean isInUse() {
        return System.getProperty(JARS) != null;
    }

    /** Throws an {@link IllegalStateException} if this JVM has a cache of jars that have changed since. */
    public static void requireCurrent() {
        if (isInUse()) {
            requireCurrent(Path.of(System.getProperty(JARS)));
        }
    }

    static void requireCurrent(Path jars) {
        String cure = "; run io.swell.Prepare or `swell prepare` again, after the last change to a jar";
        Properties checksums = new Properties();
        try (InputStream in = Files.newInputStream(jars)) {
            checksums.load(in);
            for (String jar : checksums.stringPropertyNames()) {
                if (!CacheFolder.checksum(Path.of(jar)).equals(checksums.getProperty(jar))) {
                    throw new IllegalStateException("the AOT cache in " + jars.getParent() + " has old code, since "
                            + jar + " has changed" + cure);
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the AOT cache in " + jars.getParent() + " does not fit its jars: " + e + cure, e);
        }
    }
}
