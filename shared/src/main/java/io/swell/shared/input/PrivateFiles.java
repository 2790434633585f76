package io.swell.shared.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and folders that only their owner can read. They have these permissions from the start, since a reader who opens a file
 * keeps it after a {@code chmod}. Without POSIX permissions, as on Windows, they inherit those of their folder.
 */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> OF_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OF_FOLDER = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /** Opens a file. It is private if the options create it. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), attributes(file, OF_FILE));
    }

    /** Writes lines in UTF-8 into a file, which is private if it is new. */
    public static void write(Path file, Iterable<String> lines) throws IOException {
        try (Writer out = writer(file, StandardOpenOption.TRUNCATE_EXISTING)) {
            for (String line : lines) {
                out.append(line).append('\n');
            }
        }
    }

    /**
     * Opens a file for text in UTF-8. It is private if it is new.
     *
     * @param start {@code APPEND} or {@code TRUNCATE_EXISTING}
     */
    public static Writer writer(Path file, StandardOpenOption start) throws IOException {
        return Channels.newWriter(open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, start), UTF_8);
    }

    /** Creates a private folder, unless it exists. The folders above it get the usual permissions, since others may need them. */
    public static void createFolder(Path folder) throws IOException {
        Path above = folder.toAbsolutePath().getParent();
        if (above != null && !Files.isDirectory(folder)) {
            Files.createDirectories(above);
            Files.createDirectories(folder, attributes(folder, OF_FOLDER));
        }
    }

    /**
     * Takes all permissions on a file or folder from its group and from others. Devices and pipes stay as they are, and so does what
     * belongs to another user.
     */
    public static void restrict(Path path) {
        try {
            if (hasPermissions(path) && (Files.isRegularFile(path) || Files.isDirectory(path))) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
                if (permissions.retainAll(OF_FOLDER)) {
                    Files.setPosixFilePermissions(path, permissions);
                }
            }
        } catch (IOException _) {
            // only its owner may change it, and some network file systems let nobody
        }
    }

    /** Whether files at this path have POSIX permissions. */
    public static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : new FileAttribute<?>[0];
    }
}
