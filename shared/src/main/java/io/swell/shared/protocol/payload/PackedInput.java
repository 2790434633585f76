package io.swell.shared.protocol.payload;

import io.swell.shared.protocol.columns.Varint;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads what a {@link PackedOutput} wrote. Damaged bytes cause an {@link IllegalArgumentException}. A length is believed only if as many
 * bytes follow, so they cannot fill the heap.
 */
public final class PackedInput {

    private final ByteBuffer buffer;

    /** @param buffer ends where the message does */
    public PackedInput(ByteBuffer buffer) {
        this.buffer = buffer.slice(); // a slice is big-endian, as PackedOutput writes
    }

    public boolean hasMore() {
        return buffer.hasRemaining();
    }

    public long number() {
        try {
            return Varint.readSigned(buffer);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("it is cut off", e);
        }
    }

    public boolean flag() {
        return number() != 0;
    }

    public byte[] bytes() {
        return bytes(number());
    }

    private byte[] bytes(long length) {
        byte[] bytes = new byte[checked(length)];
        buffer.get(bytes);
        return bytes;
    }

    public String text() {
        long length = number();
        if (length >= 0) {
            return length == 0 ? "" : new String(bytes(length), StandardCharsets.UTF_8);
        }
        char[] chars = new char[checked(-length)];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = (char) number();
        }
        return new String(chars);
    }

    public <T> List<T> list(Supplier<T> element) {
        int size = checked(number());
        List<T> values = size == 0 ? List.of() : new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            values.add(element.get());
        }
        return values;
    }

    public Map<String, String> textsByName() {
        int size = checked(number());
        Map<String, String> values = size == 0 ? Map.of() : new HashMap<>();
        for (int i = 0; i < size; i++) {
            values.put(text(), text());
        }
        return values;
    }

    public Payload payload() {
        return Payload.fromWire(encoded());
    }

    Encoded encoded() {
        return new Encoded((int) number(), text(), bytes(), list(this::bytes));
    }

    private int checked(long length) {
        if (length < 0 || length > buffer.remaining()) {
            throw new IllegalArgumentException(
                    "it is cut off: a length is " + length + ", and " + buffer.remaining() + " bytes follow");
        }
        return (int) length;
    }
}
