package io.swell.shared.recording;

import io.swell.shared.protocol.columns.Varint;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the frames of a recording: headers, and blocks of samples. A block is the byte {@link #BLOCK}, the
 * length of its body as a varint, the CRC-32 of the body in 4 bytes, and the body, which {@link SampleDecoder} reads.
 * The mark that ends a part is framed likewise, with {@link #END}; its body is the end of the last sample in 8 bytes.
 */
final class RecordingFrames implements Closeable {

    static final byte BLOCK = 'B';
    static final byte END = 'E';
    static final int END_BYTES = 2 + Integer.BYTES + Long.BYTES;

    /** Longest block; limits the memory that a broken file can use. */
    static final int LONGEST_BODY = 1 << 20;

    private static final int LONGEST_LENGTH = 4;

    /** A header, a block or an end mark. */
    record Frame(Optional<RecordingHeader> header, byte[] body, OptionalLong endMillis) {}

    private final InputStream in;
    private long offset;

    /** @param in buffered */
    RecordingFrames(InputStream in) {
        this.in = in;
    }

    static RecordingFrames open(Path file) throws IOException {
        return new RecordingFrames(new BufferedInputStream(Files.newInputStream(file), 1 << 16));
    }

    /** Start of the next frame, in bytes from the start of the file. */
    long offset() {
        return offset;
    }

    /**
     * The next frame, or null at the end of the file.
     *
     * @throws DamagedRecording if the next frame is damaged
     */
    @Nullable
    Frame next() throws IOException, DamagedRecording {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        if (offset == 0 && first != RecordingHeader.FIRST) {
            throw damaged("must start like a recording");
        }
        if (first == RecordingHeader.FIRST) {
            return header((byte) first);
        }
        if (first == BLOCK) {
            return new Frame(Optional.empty(), body(), OptionalLong.empty());
        }
        if (first == END) {
            return end();
        }
        throw damaged("must be a header or a block");
    }

    private Frame header(byte first) throws IOException, DamagedRecording {
        byte[] bytes = new byte[RecordingHeader.BYTES];
        bytes[0] = first;
        int read = 1 + in.readNBytes(bytes, 1, bytes.length - 1);
        if (!RecordingHeader.couldBegin(Arrays.copyOf(bytes, read))) {
            throw damaged("must start like a recording");
        }
        require(read == bytes.length);
        try {
            Frame frame = new Frame(Optional.of(RecordingHeader.of(bytes)), new byte[0], OptionalLong.empty());
            offset += bytes.length;
            return frame;
        } catch (IllegalArgumentException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    private Frame end() throws IOException, DamagedRecording {
        byte[] body = body();
        if (body.length != Long.BYTES) {
            throw damaged("must have the time of the end");
        }
        return new Frame(
                Optional.empty(), body, OptionalLong.of(ByteBuffer.wrap(body).getLong()));
    }

    private byte[] body() throws IOException, DamagedRecording {
        byte[] length = lengthBytes();
        int size = size(length);
        byte[] checksum = in.readNBytes(Integer.BYTES);
        byte[] body = in.readNBytes(size);
        require(checksum.length == Integer.BYTES && body.length == size);
        if (ByteBuffer.wrap(checksum).getInt() != checksum(body)) {
            throw damaged("must have the checksum it was written with");
        }
        offset += 1 + length.length + Integer.BYTES + size;
        return body;
    }

    private byte[] lengthBytes() throws IOException, DamagedRecording {
        byte[] bytes = new byte[LONGEST_LENGTH];
        for (int i = 0; i < LONGEST_LENGTH; i++) {
            int next = in.read();
            require(next >= 0);
            bytes[i] = (byte) next;
            if (next < 0x80) {
                return Arrays.copyOf(bytes, i + 1);
            }
        }
        throw damaged("must have at most " + LONGEST_BODY + " bytes");
    }

    private int size(byte[] length) throws DamagedRecording {
        long size = Varint.read(ByteBuffer.wrap(length));
        if (size < 1 || size > LONGEST_BODY) {
            throw damaged("must have from 1 to " + LONGEST_BODY + " bytes");
        }
        return (int) size;
    }

    private void require(boolean isThere) throws DamagedRecording {
        if (!isThere) {
            throw new DamagedRecording(offset, "a frame must be complete, but the file ends within it", true);
        }
    }

    private DamagedRecording damaged(String rule) {
        return new DamagedRecording(offset, "a frame " + rule, false);
    }

    /** Makes a block of a body. */
    static byte[] block(byte[] body) {
        return frame(BLOCK, body);
    }

    static byte[] endMark(long endMillis) {
        return frame(END, ByteBuffer.allocate(Long.BYTES).putLong(endMillis).array());
    }

    private static byte[] frame(byte kind, byte[] body) {
        ByteBuffer out = ByteBuffer.allocate(1 + LONGEST_LENGTH + Integer.BYTES + body.length);
        out.put(kind);
        Varint.write(body.length, out);
        out.putInt(checksum(body)).put(body);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static int checksum(byte[] body) {
        CRC32 crc = new CRC32();
        crc.update(body);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
