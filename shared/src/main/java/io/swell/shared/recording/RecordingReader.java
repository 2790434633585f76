package io.swell.shared.recording;

import io.swell.shared.recording.RecordingFrames.Frame;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads a recording from its beginning, sample by sample. */
public final class RecordingReader implements Closeable {

    private final RecordingFrames frames;
    private final SampleDecoder decoder = new SampleDecoder();
    private final Deque<LoadSample> waiting = new ArrayDeque<>();

    /**
     * An entry: the header of a part, a sample of that part, or its end. The other two are empty.
     *
     * @param endMillis since the start of the recording
     */
    public record Entry(Optional<RecordingHeader> header, Optional<LoadSample> sample, OptionalLong endMillis) {}

    private RecordingReader(RecordingFrames frames) {
        this.frames = frames;
    }

    /** Reads from a stream, which should be buffered. */
    public static RecordingReader of(InputStream bytes) {
        return new RecordingReader(new RecordingFrames(bytes));
    }

    /** Whether a stream starts like a recording. It must support {@code mark}, and nothing is consumed. */
    public static boolean isRecording(InputStream bytes) throws IOException {
        bytes.mark(RecordingHeader.BYTES);
        boolean isRecording = RecordingHeader.isMagic(bytes.readNBytes(RecordingHeader.BYTES));
        bytes.reset();
        return isRecording;
    }

    /** Whether a file is a recording, or so short that it may be the start of one. */
    static boolean couldBeRecording(Path file) throws IOException {
        return RecordingHeader.couldBegin(firstBytes(file));
    }

    private static byte[] firstBytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(RecordingHeader.BYTES);
        }
    }

    /**
     * The next entry, or null after the last.
     *
     * @throws DamagedRecording at the first damaged place, where reading ends
     */
    public @Nullable Entry next() throws IOException, DamagedRecording {
        while (waiting.isEmpty()) {
            long offset = frames.offset();
            @Nullable Frame frame = frames.next();
            if (frame == null) {
                return null;
            }
            if (frame.header().isPresent() || frame.endMillis().isPresent()) {
                frame.header().ifPresent(decoder::begin);
                return new Entry(frame.header(), Optional.empty(), frame.endMillis());
            }
            decode(frame.body(), offset);
        }
        return new Entry(Optional.empty(), Optional.of(waiting.remove()), OptionalLong.empty());
    }

    private void decode(byte[] body, long offset) throws DamagedRecording {
        try {
            waiting.addAll(decoder.decode(body));
        } catch (IllegalArgumentException e) {
            throw new DamagedRecording(offset, "a block " + e.getMessage(), false);
        }
    }

    @Override
    public void close() throws IOException {
        frames.close();
    }
}
