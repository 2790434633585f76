package io.swell.node.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java's AOT cache for the JVMs of a pool, which saves two thirds of the CPU time of their start. A {@link CacheMaker} makes it in the background, once for
 * each Java, set of options and set of jars. Without it, a JVM starts as usual. Thread-safe.
 */
final class StartCache {

    private static final Logger LOG = LoggerFactory.getLogger(StartCache.class);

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
            CacheMaker recipe = CacheMaker.of(plain);
            Optional<Path> cache = CacheFolder.open(folder).find(key(recipe));
            isWanted = cache.isEmpty();
            return cache.map(file -> using(file, plain.options(), recipe.path()))
                    .orElse(plain);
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

    static String key(CacheMaker recipe) throws IOException {
        File java = Path.of(System.getProperty("java.home"), "lib", "modules").toFile();
        String all = List.of(Runtime.version(), java, java.length(), java.lastModified(), recipe.shaping())
                + recipe.path().fingerprint();
        return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
    }

    /** Java does not start with both a cache and an archive of classes. */
    private static JavaCommand using(Path cache, List<String> options, JarsFirst path) {
        return new JavaCommand(
                Stream.concat(
                                options.stream().filter(option -> !option.startsWith("-XX:SharedArchiveFile")),
                                Stream.of(CacheMaker.OPTION + cache))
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
        CacheMaker recipe = CacheMaker.of(plain);
        String key = key(recipe);
        if (caches.find(key).isEmpty()) {
            Path made = caches.clearWorkshop().resolve(key);
            try {
                recipe.make(made, caches.path().resolve("latest.log"));
                if (!key.equals(key(CacheMaker.of(plain)))) {
                    return; // a jar has changed meanwhile
                }
                LOG.info("Further nodes start with an AOT cache. file={}", caches.add(key, made));
            } finally {
                var _ = caches.clearWorkshop();
            }
        }
        isWanted = false;
    }

    private void giveUp(IOException why) {
        if (!hasFailed) {
            hasFailed = true;
            LOG.info("Further nodes start without an AOT cache, which takes longer. why={}", why.getMessage());
        }
    }
}
