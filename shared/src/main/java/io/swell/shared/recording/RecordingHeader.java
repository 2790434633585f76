package io.swell.shared.recording;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * The header of a recording, or of a further part of it: 8 bytes magic, 1 byte version, and three numbers of 8 bytes,
 * highest byte first; then the CRC-32 of all that.
 *
 * @param startMillis start of the recording in milliseconds since 1970, from which times of samples count
 * @param process uid of the process
 * @param beginMillis start of this part, in milliseconds since the start of the recording
 * @param version of the format of this part
 */
public record RecordingHeader(long startMillis, long process, long beginMillis, int version) {

    static final int BYTES = 37;
    static final int VERSION = 4;

    private static final byte[] MAGIC = "SWELLREC".getBytes(StandardCharsets.US_ASCII);

    /** The first byte; no other frame begins with it. */
    static final byte FIRST = MAGIC[0];

    /** A header of the present format. */
    public RecordingHeader(long startMillis, long process, long beginMillis) {
        this(startMillis, process, beginMillis, VERSION);
    }

    /** Whether the part ends with a mark if it is complete. */
    public boolean hasEndMark() {
        return version > 1;
    }

    byte[] bytes() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.put(MAGIC).put((byte) version).putLong(startMillis).putLong(process).putLong(beginMillis);
        return out.putInt(checksum(out.array())).array();
    }

    /**
     * The inverse of {@link #bytes}.
     *
     * @param bytes {@link #BYTES} of them
     * @throws IllegalArgumentException if they are not a header of a known version
     */
    static RecordingHeader of(byte[] bytes) {
        if (!isMagic(bytes)) {
            throw new IllegalArgumentException("must start like a recording");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, MAGIC.length, BYTES - MAGIC.length);
        byte version = in.get();
        if (version < 1 || version > VERSION) {
            throw new IllegalArgumentException("must be of version 1 to " + VERSION + ", is of version " + version);
        }
        RecordingHeader header = new RecordingHeader(in.getLong(), in.getLong(), in.getLong(), version);
        if (in.getInt() != checksum(bytes)) {
            throw new IllegalArgumentException("must have the checksum it was written with");
        }
        return header;
    }

    /** Whether a file that starts with these bytes is a recording of any version. */
    static boolean isMagic(byte[] bytes) {
        return bytes.length >= MAGIC.length && couldBegin(bytes);
    }

    /** Whether an incomplete recording may start with these bytes, which may be none. */
    static boolean couldBegin(byte[] bytes) {
        int compared = Math.min(bytes.length, MAGIC.length);
        return Arrays.equals(bytes, 0, compared, MAGIC, 0, compared);
    }

    private static int checksum(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
