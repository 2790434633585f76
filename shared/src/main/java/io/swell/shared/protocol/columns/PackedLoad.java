package io.swell.shared.protocol.columns;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The packed entries of a report: {@link LoadColumns} in {@link ColumnsFormat}. They take some ten bytes a row instead
 * of eighty, so that reports need little memory while they wait for the controller, which unpacks one after another
 * into the same columns. Under ten times the usual load, 90 reports of 2,000 rows waited.
 *
 * <p>Received bytes are only checked to be no fewer than the rows; damage is detected when they are unpacked.
 */
public final class PackedLoad {

    /** No entries. */
    public static final PackedLoad EMPTY = new PackedLoad(0, new byte[0]);

    private final int rows;
    private final byte[] bytes;

    private PackedLoad(int rows, byte[] bytes) {
        this.rows = rows;
        this.bytes = bytes;
    }

    /** Packs the columns. */
    public static PackedLoad of(LoadColumns columns) {
        return columns.rows() == 0 ? EMPTY : new PackedLoad(columns.rows(), ColumnsFormat.write(columns));
    }

    public int rows() {
        return rows;
    }

    /** Size in a message, in bytes. */
    public int wireBytes() {
        return Varint.bytes(rows) + bytes.length;
    }

    /**
     * Unpacks the entries.
     *
     * @param into resized to the rows; undefined if this throws
     * @throws IllegalArgumentException if the bytes are damaged
     */
    public void unpack(LoadColumns into) {
        into.resize(rows);
        if (rows == 0) {
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            ColumnsFormat.read(in, into);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("must not end before its last column", e);
        }
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(
                    "nothing must follow its last column, were: " + in.remaining() + " bytes");
        }
    }

    /** As {@link #unpack}, into new columns. */
    public LoadColumns unpacked() {
        LoadColumns columns = LoadColumns.ofSize(rows);
        unpack(columns);
        return columns;
    }

    void write(ByteBuffer out) {
        Varint.write(rows, out);
        out.put(bytes);
    }

    /** The inverse of {@link #write}; reads all remaining bytes. */
    public static PackedLoad read(ByteBuffer in) {
        int rows = Varint.readCount(in, "rows");
        if (rows == 0 && in.hasRemaining()) {
            throw new IllegalArgumentException("nothing must follow no rows, were: " + in.remaining() + " bytes");
        }
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        return rows == 0 ? EMPTY : new PackedLoad(rows, bytes);
    }
}
