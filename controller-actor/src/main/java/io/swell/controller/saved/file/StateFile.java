package io.swell.controller.saved.file;

import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.input.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Reads and writes saved entries, one per line, in UTF-8:
 *
 * <pre>
 * swell-state 1
 * term controller 57 57:-17
 * target checkout 244813135873 57:-17:6
 * checksum 1f0a83c2
 * </pre>
 *
 * <p>The first line has the version. The last one has the CRC-32C of all bytes before it. A file is replaced as a
 * whole, so that a crash or a full disk leaves the previous one.
 */
public final class StateFile {

    private static final String TITLE = "swell-state ";
    private static final int VERSION = 1;
    private static final int LONGEST_TITLE = 40;
    private static final Pattern LATER = Pattern.compile(TITLE + "([2-9]|[1-9][0-9]+)");
    private static final String CHECKSUM = "checksum ";
    private static final int CHECKSUM_BYTES = CHECKSUM.length() + 8 + 1;

    private StateFile() {}

    /**
     * Replaces the file, and keeps lines that this version cannot read. Creates its folder if there is none. Both are private.
     *
     * @param more these lines, as {@link #read} found them
     */
    public static void write(Path file, Stream<SavedEntry> entries, Collection<String> more) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            PrivateFiles.createFolder(folder);
        }
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (FileChannel channel = PrivateFiles.open(
                    next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
                write(new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16), entries, more);
                channel.force(true);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
        if (folder != null) {
            syncFolder(folder);
        }
    }

    /** Without this, a power cut may undo the renaming. */
    private static void syncFolder(Path folder) {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException _) {
            // Windows and some network file systems cannot sync a folder.
        }
    }

    private static void write(OutputStream out, Stream<SavedEntry> entries, Collection<String> more)
            throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
        line(checked, TITLE + VERSION);
        Iterator<SavedEntry> each = entries.iterator();
        while (each.hasNext()) {
            SavedEntry entry = each.next();
            String kind = entry.kind().name().toLowerCase(Locale.ROOT);
            line(checked, kind + " " + entry.name() + " " + entry.time() + " " + entry.text());
        }
        for (String line : more) {
            line(checked, line);
        }
        line(out, checksum(checked.getChecksum().getValue()));
        out.flush();
    }

    private static void line(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String checksum(long value) {
        return CHECKSUM + "%08x".formatted(value);
    }

    /**
     * All entries of a file.
     *
     * @param unreadable receives lines of another form, which a later version may have written
     * @throws DamagedState if no version can read it
     * @throws java.nio.file.NoSuchFileException if there is none
     * @throws LaterState if only a later version can
     * @throws IOException if it cannot be read now
     */
    public static List<SavedEntry> read(Path file, Consumer<String> unreadable) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length - CHECKSUM_BYTES;
        String version = new String(bytes, 0, Math.min(bytes.length, LONGEST_TITLE), StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("");
        if (LATER.matcher(version).matches()) {
            throw new LaterState(version);
        }
        if (end < 0 || !version.startsWith(TITLE)) {
            throw new DamagedState("is not a state file of Swell, or incomplete");
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, end);
        String last = new String(bytes, end, CHECKSUM_BYTES, StandardCharsets.UTF_8);
        if (!last.equals(checksum(crc.getValue()) + "\n")) {
            throw new DamagedState("does not match its checksum");
        }
        List<String> lines =
                new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
        if (!lines.getFirst().equals(TITLE + VERSION)) {
            throw new DamagedState("has no version: " + lines.getFirst());
        }
        List<SavedEntry> entries = new ArrayList<>(lines.size() - 1);
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ", 4);
            try {
                entries.add(new SavedEntry(
                        Kind.valueOf(words[0].toUpperCase(Locale.ROOT)), words[1], Long.parseLong(words[2]), words[3]));
            } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                unreadable.accept(line);
            }
        }
        return entries;
    }
}
