package io.swell.shared.protocol;

import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.columns.Varint;
import java.nio.ByteBuffer;

/** Load entries as a faulty process might send them. */
public final class DamagedLoad {

    private DamagedLoad() {}

    /** Bytes that claim to hold this number of rows. */
    public static PackedLoad of(int rows, byte... bytes) {
        ByteBuffer wire = ByteBuffer.allocate(bytes.length + 10);
        Varint.write(rows, wire);
        wire.put(bytes).flip();
        return PackedLoad.read(wire);
    }
}
