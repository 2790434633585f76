package io.swell.shared.protocol.payload;

import io.swell.shared.codec.wire.ValueOutput;
import io.swell.shared.protocol.columns.Varint;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/** Writes the fields of a message one after the other, without names. A number is a {@link Varint}; all else begins with its length. */
public final class PackedOutput {

    private static final int LONGEST_NUMBER = 10;

    private ByteBuffer buffer;

    /** @param expectedBytes saves copies if it suffices */
    public PackedOutput(int expectedBytes) {
        this.buffer = ByteBuffer.allocate(expectedBytes);
    }

    public void number(long value) {
        Varint.writeSigned(value, withRoom(LONGEST_NUMBER));
    }

    public void flag(boolean value) {
        number(value ? 1 : 0);
    }

    public void bytes(byte[] value) {
        number(value.length);
        withRoom(value.length).put(value);
    }

    /** In UTF-8, or else with a negative length and char by char: UTF-8 cannot hold half of a surrogate pair. */
    public void text(String value) {
        if (value.isEmpty()) {
            number(0);
        } else if (ValueOutput.isUnicode(value)) {
            bytes(value.getBytes(StandardCharsets.UTF_8));
        } else {
            number(-value.length());
            value.chars().forEach(this::number);
        }
    }

    public <T> void list(Collection<T> values, Consumer<T> element) {
        number(values.size());
        values.forEach(element);
    }

    public void textsByName(Map<String, String> values) {
        number(values.size());
        values.forEach((name, value) -> {
            text(name);
            text(value);
        });
    }

    public void payload(Payload value) {
        encoded(value.toWire());
    }

    void encoded(Encoded value) {
        number(value.serializerId());
        text(value.manifest());
        bytes(value.bytes());
        list(value.attachments(), this::bytes);
    }

    int size() {
        return buffer.position();
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    public void copyTo(ByteBuffer target) {
        target.put(buffer.array(), 0, buffer.position());
    }

    private ByteBuffer withRoom(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }
}
