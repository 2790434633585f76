package io.swell.node.providers;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The folder of a user's AOT caches. A cache is code, so no other user may be able to change it. Its name is its key and its checksum,
 * since Java notices neither a replaced jar nor a damaged cache.
 */
record CacheFolder(Path path) {

    /** Each has about 100 MB. */
    private static final int MOST_CACHES = 4;

    private static final int WRITABLE_BY_OTHERS = 0b000_010_010;
    private static final int STICKY = 1 << 9;

    /** Where the XDG Base Directory Specification puts caches. */
    static Path usual() {
        String home = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return (home.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(home)).resolve("swell");
    }

    /** Creates it if it is missing. Throws if another user than root could write in it, or replace it. */
    static CacheFolder open(Path wanted) throws IOException {
        if (!wanted.isAbsolute()
                || !wanted.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            throw new IOException("this user has no home folder with the rights of Unix");
        }
        Path path = Files.createDirectories(
                        wanted, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                .toRealPath();
        Path probe = Files.createTempFile(path, "owner-", "");
        int user = attribute(probe, "uid");
        Files.delete(probe);
        for (Path folder = path; folder != null; folder = folder.getParent()) {
            int owner = attribute(folder, "uid");
            int mode = attribute(folder, "mode");
            boolean guardsItsEntries = (mode & STICKY) != 0 && !folder.equals(path);
            if ((owner != user && owner != 0) || ((mode & WRITABLE_BY_OTHERS) != 0 && !guardsItsEntries)) {
                throw new IOException("other users can write in " + folder);
            }
        }
        return new CacheFolder(path);
    }

    private static int attribute(Path file, String name) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:" + name);
    }

    /** The cache with this key, if it is whole. */
    Optional<Path> find(String key) throws IOException {
        for (File cache : caches()) {
            Path file = cache.toPath();
            if (cache.getName().startsWith(key)) {
                if (file.equals(placeOf(key, file))) {
                    return Optional.of(Files.setLastModifiedTime(file, FileTime.from(Instant.now())));
                }
                Files.deleteIfExists(file);
            }
        }
        return Optional.empty();
    }

    /** Moves a new cache to its place, and deletes those that have not been used for longest. */
    Path add(String key, Path made) throws IOException {
        for (File old : caches().stream().skip(MOST_CACHES - 1).toList()) {
            Files.deleteIfExists(old.toPath());
        }
        return Files.move(made, placeOf(key, made), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The latest first. */
    private List<File> caches() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(Path::toFile)
                    .filter(file -> file.getName().endsWith(".aot"))
                    .sorted(Comparator.comparingLong(File::lastModified).reversed())
                    .toList();
        }
    }

    private Path placeOf(String key, Path cache) throws IOException {
        return path.resolve(key + "-" + checksum(cache) + ".aot");
    }

    /** The empty folder in which the holder of the lock makes a cache. */
    Path clearWorkshop() throws IOException {
        Path workshop = Files.createDirectories(path.resolve("making"));
        try (Stream<Path> files = Files.list(workshop)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        return workshop;
    }

    static String checksum(Path file) throws IOException {
        CRC32C sum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return Long.toHexString(sum.getValue());
    }
}
