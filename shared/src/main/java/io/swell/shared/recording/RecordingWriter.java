package io.swell.shared.recording;

import io.swell.shared.input.PrivateFiles;
import io.swell.shared.input.SetAsideFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a recording of limited size. When the file has half of the allowed size, it is renamed to {@code FILE.old},
 * which replaces the previous one, and a new file begins. So the latest data are kept, between half of the limit and
 * all of it.
 *
 * <p>If a process is killed, the samples since the last flush are lost. An incomplete block at the end is removed when
 * the file is opened for writing again. A lock prevents that two processes write the same file.
 */
public final class RecordingWriter implements Closeable {

    private final Path file;
    private final long mostBytes;
    private final SampleEncoder encoder = new SampleEncoder();
    private final List<LoadSample> pending = new ArrayList<>();
    private FileChannel channel;
    private @Nullable RecordingHeader header;
    private long lastMillis;

    private RecordingWriter(Path file, long maxBytes) throws IOException {
        this.file = file;
        this.mostBytes = maxBytes / 2 - RecordingFrames.END_BYTES;
        this.channel = locked(file);
    }

    /**
     * Opens a file to append to it, or creates it. Only its owner can then read it.
     *
     * @param maxBytes most bytes of the file and {@code FILE.old} together
     * @throws IOException if it cannot be written, is not a recording, or another process writes it; the message is for
     *     users
     */
    public static RecordingWriter open(Path file, long maxBytes) throws IOException {
        requireRecording(file);
        requireRecording(old(file));
        PrivateFiles.restrict(file);
        PrivateFiles.restrict(old(file));
        RecordingWriter writer = new RecordingWriter(file, maxBytes);
        try {
            writer.goToValidEnd();
            return writer;
        } catch (IOException e) {
            writer.close();
            throw e;
        }
    }

    /** The file for the older half. */
    public static Path old(Path file) {
        return file.resolveSibling(file.getFileName() + ".old");
    }

    private static void requireRecording(Path file) throws IOException {
        if (Files.exists(file) && !(Files.isRegularFile(file) && RecordingReader.couldBeRecording(file))) {
            throw new IOException(file + " must be a recording or a file that does not exist");
        }
    }

    private static FileChannel locked(Path file) throws IOException {
        FileChannel channel =
                PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.READ);
        try {
            @Nullable FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel;
            }
        } catch (OverlappingFileLockException _) {
            // reported below
        }
        channel.close();
        throw writtenByAnother(file);
    }

    private static IOException writtenByAnother(Path file) {
        return new IOException(file + " must not be written by another process, but is");
    }

    /** On Linux and macOS a process loses its lock on a file when it closes any of its descriptors, as reading it just did. */
    private void lockAgain(long expectedSize) throws IOException {
        channel.close();
        channel = locked(file);
        if (channel.size() != expectedSize) {
            throw writtenByAnother(file);
        }
    }

    /**
     * Removes an incomplete frame at the end. A file that is damaged otherwise, or of a later version, becomes the older half; if
     * there is one already, it is set aside.
     */
    private void goToValidEnd() throws IOException {
        long size = channel.size();
        long end = size;
        try (RecordingFrames frames = RecordingFrames.open(file)) {
            while (frames.next() != null) {
                // only its end counts
            }
        } catch (DamagedRecording e) {
            if (!e.isCutOff()) {
                if (Files.exists(old(file))) {
                    channel.close();
                    SetAsideFile.rename(file, "damaged");
                    channel = locked(file);
                } else {
                    roll();
                }
                return;
            }
            end = e.offset();
        }
        lockAgain(size);
        channel.truncate(end);
        channel.position(end);
    }

    /**
     * Begins a recording.
     *
     * @param startMillis wall-clock time from which samples count, in milliseconds since 1970
     * @param process uid of the process
     * @param nowMillis present time, as samples count it
     */
    public void begin(long startMillis, long process, long nowMillis) throws IOException {
        if (channel.position() + RecordingHeader.BYTES > mostBytes) {
            roll();
        }
        lastMillis = nowMillis;
        begin(new RecordingHeader(startMillis, process, nowMillis));
    }

    private void begin(RecordingHeader part) throws IOException {
        header = part;
        encoder.begin();
        write(part.bytes());
    }

    /**
     * Adds a sample, to be written with the next flush.
     *
     * @throws IllegalStateException before {@link #begin}
     */
    public void add(LoadSample sample) throws IOException {
        if (header == null) {
            throw new IllegalStateException("a recording must begin before its first sample");
        }
        lastMillis = sample.toMillis();
        List<LoadRow> rows = sample.rows();
        for (int from = 0; from < rows.size(); from += SampleEncoder.MOST_ROWS) {
            int to = Math.min(rows.size(), from + SampleEncoder.MOST_ROWS);
            LoadSample piece = new LoadSample(sample.fromMillis(), sample.toMillis(), rows.subList(from, to));
            pending.add(piece);
            encoder.add(piece);
            if (encoder.isFull()) {
                flush();
            }
        }
    }

    /** Writes the samples that were added. */
    public void flush() throws IOException {
        RecordingHeader current = header;
        if (current == null || pending.isEmpty()) {
            return;
        }
        byte[] block = encoder.take();
        if (channel.position() + block.length > mostBytes) {
            write(RecordingFrames.endMark(pending.getFirst().fromMillis()));
            roll();
            begin(new RecordingHeader(
                    current.startMillis(), current.process(), pending.getFirst().fromMillis()));
            pending.forEach(encoder::add); // names are written again
            block = encoder.take();
        }
        pending.clear();
        write(block);
    }

    private void roll() throws IOException {
        channel.close();
        Files.move(file, old(file), StandardCopyOption.REPLACE_EXISTING);
        channel = locked(file);
    }

    private void write(byte[] bytes) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            channel.write(rest);
        }
    }

    /** Writes the samples that were added and the end mark, and releases the file. */
    @Override
    public void close() throws IOException {
        try {
            flush();
            if (header != null) {
                write(RecordingFrames.endMark(lastMillis));
            }
        } finally {
            header = null;
            channel.close();
        }
    }
}
