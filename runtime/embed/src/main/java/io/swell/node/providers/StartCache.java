package io.swell.node.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java's AOT cache for the JVMs of a pool, which saves two thirds of the CPU time of their start. A {@link Rehearsal} makes it in the background, once for
 * each Java, set of options and set of jars. Without it, a JVM starts as usual. Thread-safe.
 */
final class StartCache {

    private static final Logger LOG = LoggerFactory.getLogger(StartCache.class);

    /** Options that choose another cache, may change classes, or cannot be seen into. A refused cache is slower than none. */
    private static final Pattern OBSTACLE = Pattern.compile(
            "@|-javaagent|-agentlib|-agentpath|-Xrun|-Xbootclasspath|-Xshare|-XX:(AOT|Flags=|VMOptionsFile|\\+AutoCreateShared)"
                    + "|--(patch-module|upgrade-module-path|limit-modules)|-Djava\\.system\\.class\\.loader");

    /** Options on which a cache may depend. The others may name the program's files, commands or passwords. */
    private static final Pattern SHAPING =
            Pattern.compile("-Xmx.*|-XX:[+-]\\w+|-XX:\\w+=[\\d.]+\\w?|--(add|enable|illegal|sun)-.*");

    /**
     * With profiles of the optimizing compiler, a node would compile its whole start at once. Stored adapters are machine code, which
     * another processor may not run.
     */
    private static final List<String> TRAINING = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:-AlwaysPreTouch",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTAdapterCaching");

    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
    private static final Path NICE = Path.of("/usr/bin/nice");

    /** Closing any channel of a file releases the whole JVM's lock on it. */
    private static final ReentrantLock ONE_MAKER = new ReentrantLock();

    private final Path folder;
    private final JavaCommand plain;
    private @Nullable Thread maker;
    private volatile boolean isWanted = true;
    private volatile boolean hasFailed;

    StartCache(Path folder, JavaCommand plain) {
        this.folder = folder;
        this.plain = plain;
    }

    /** The command for the next JVM, which has the cache if there is one for the jars as they are now. */
    JavaCommand command() {
        try {
            JarsFirst path = classPath();
            Optional<Path> cache = CacheFolder.open(folder).find(key(path));
            isWanted = cache.isEmpty();
            return cache.map(file -> using(file, plain.options(), path)).orElse(plain);
        } catch (IOException e) {
            giveUp(e);
            return plain;
        }
    }

    /** Begins to make the cache, unless that is needless, under way or has failed. */
    synchronized void prepare() {
        if (isWanted && !hasFailed && (maker == null || !maker.isAlive())) {
            maker = Thread.ofPlatform().daemon().name("swell-start-cache").start(this::makeAlone);
        }
    }

    /** Frees the memory and CPU that the making takes. The next {@link #prepare} begins anew. */
    synchronized void stop() {
        if (maker != null) {
            maker.interrupt();
        }
    }

    private JarsFirst classPath() throws IOException {
        for (String option : plain.options()) {
            var obstacle = OBSTACLE.matcher(option);
            if (obstacle.lookingAt()) {
                throw new IOException("they have the option " + obstacle.group());
            }
        }
        return JarsFirst.of(plain.classPath());
    }

    private List<String> shaping() {
        return plain.options().stream().filter(SHAPING.asMatchPredicate()).toList();
    }

    String key(JarsFirst path) throws IOException {
        File java = Path.of(System.getProperty("java.home"), "lib", "modules").toFile();
        String all =
                List.of(Runtime.version(), java, java.length(), java.lastModified(), shaping()) + path.fingerprint();
        return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
    }

    /** Java does not start with both a cache and an archive of classes. */
    private static JavaCommand using(Path cache, List<String> options, JarsFirst path) {
        return new JavaCommand(
                Stream.concat(
                                options.stream().filter(option -> !option.startsWith("-XX:SharedArchiveFile")),
                                Stream.of("-XX:AOTCache=" + cache))
                        .toList(),
                path.whole());
    }

    private void makeAlone() {
        if (!ONE_MAKER.tryLock()) {
            return;
        }
        try {
            CacheFolder caches = CacheFolder.open(folder);
            try (FileChannel lock = FileChannel.open(
                    caches.path().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() != null) {
                    make(caches);
                }
            }
        } catch (InterruptedException _) {
            // It was stopped.
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                giveUp(e);
            }
        } finally {
            ONE_MAKER.unlock();
        }
    }

    private void make(CacheFolder caches) throws IOException, InterruptedException {
        JarsFirst path = classPath();
        String key = key(path);
        if (caches.find(key).isEmpty()) {
            Path made = caches.clearWorkshop().resolve(key);
            try {
                List<String> options = new ArrayList<>(shaping());
                options.addAll(TRAINING);
                options.add("-XX:AOTCacheOutput=" + made);
                run(new JavaCommand(options, path.jars()), Rehearsal.class.getName(), caches);
                List<String> strict = new ArrayList<>(shaping());
                strict.addAll(List.of("-XX:-AlwaysPreTouch", "-XX:AOTMode=on"));
                run(using(made, strict, path), "-version", caches);
                if (!key.equals(key(classPath()))) {
                    return; // a jar has changed meanwhile
                }
                LOG.info("Further nodes start with an AOT cache. file={}", caches.add(key, made));
            } finally {
                var _ = caches.clearWorkshop();
            }
        }
        isWanted = false;
    }

    /** At the lowest priority, and without the variables that would configure a node. */
    private static void run(JavaCommand java, String main, CacheFolder caches)
            throws IOException, InterruptedException {
        OptionsFile options = OptionsFile.write(java.options());
        List<String> words =
                new ArrayList<>(Files.isExecutable(NICE) ? List.of(NICE.toString(), "-n", "19") : List.of());
        words.addAll(java.words(options));
        words.add(main);
        Path log = caches.path().resolve("latest.log");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(caches.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*|LD_LIBRARY_PATH"));
        try {
            Process process = builder.start();
            try {
                if (!process.waitFor(TIME_LIMIT) || process.exitValue() != 0) {
                    throw new IOException("it could not be made; see " + log);
                }
            } finally {
                List<ProcessHandle> assemblers = process.descendants().toList();
                process.destroyForcibly();
                assemblers.forEach(ProcessHandle::destroyForcibly);
            }
        } finally {
            options.delete();
        }
    }

    private void giveUp(IOException why) {
        if (!hasFailed) {
            hasFailed = true;
            LOG.info("Further nodes start without an AOT cache, which takes longer. why={}", why.getMessage());
        }
    }
}
