package io.swell.shared.codec.wire;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Lays out one value as bytes: {@link #FIRST_BYTE}, the {@link Kind}s, the offsets of objects that occur again, and the tokens. Each token
 * begins with a {@link Head}, so a reader can skip fields that it does not have. Numbers are little-endian; counts take seven bits a byte.
 */
public final class ValueOutput {

    /** The bytes would exceed their limit. */
    public static final class Full extends IOException {
        private static final long serialVersionUID = 1L;

        Full(int limit) {
            super("more than " + limit + " bytes");
        }
    }

    /** Reserved in CBOR, so that no message that Jackson writes begins with it. */
    public static final byte FIRST_BYTE = (byte) 0xFD;

    static final VarHandle EIGHT_BYTES = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** So many numbers of an array share one length, which precedes them. A length for each would cost a branch for each byte. */
    static final int BLOCK = 16;

    /** Bytes of the longest count, or of a head with a number. */
    private static final int LONGEST_NUMBER = 10;

    private final int limit;
    private final Map<Kind, Integer> kinds = new LinkedHashMap<>();
    private final SortedSet<Integer> shared = new TreeSet<>();
    private byte[] buffer = new byte[256];
    private int size;

    /** @param limit of the tokens, in bytes */
    public ValueOutput(int limit) {
        this.limit = limit;
    }

    public void writeNull() throws IOException {
        head(Head.NULL);
    }

    public void writeBoolean(boolean value) throws IOException {
        head(value ? Head.TRUE : Head.FALSE);
    }

    public void writeWhole(long value) throws IOException {
        if (value >= 0 && value < Head.SHORT_TEXT) {
            head(Head.SMALL + (int) value);
        } else {
            int length = lengthOf(value ^ (value >> 63));
            fixed(Head.WHOLE + length, value, length);
        }
    }

    /** The bytes that these bits and a sign take. */
    private static int lengthOf(long magnitude) {
        return (Long.SIZE - Long.numberOfLeadingZeros(magnitude)) / Byte.SIZE + 1;
    }

    public void writeFloat(float value) throws IOException {
        fixed(Head.FLOAT, Float.floatToRawIntBits(value), Float.BYTES);
    }

    public void writeDouble(double value) throws IOException {
        fixed(Head.DOUBLE, Double.doubleToRawLongBits(value), Double.BYTES);
    }

    public void writeText(String text) throws IOException {
        reserve(text.length() + 1L);
        if (text.length() < Head.EARLY_KIND - Head.SHORT_TEXT && writeIfAscii(text)) {
            return;
        }
        boolean isUnicode = isUnicode(text);
        head(isUnicode ? Head.TEXT : Head.UTF16);
        counted(isUnicode ? text.getBytes(StandardCharsets.UTF_8) : unitsOf(text));
    }

    private boolean writeIfAscii(String text) {
        byte[] to = buffer;
        int start = size + 1;
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            bits |= unit;
            to[start + i] = (byte) unit;
        }
        if (bits > Byte.MAX_VALUE) {
            return false;
        }
        to[size] = (byte) (Head.SHORT_TEXT + text.length());
        size = start + text.length();
        return true;
    }

    /** Whether UTF-8 can hold it. It cannot hold half of a surrogate pair, which {@code substring} leaves of an emoji. */
    public static boolean isUnicode(String text) {
        int i = 0;
        while (i < text.length()) {
            char unit = text.charAt(i++);
            if (Character.isSurrogate(unit)
                    && (i == text.length() || !Character.isSurrogatePair(unit, text.charAt(i++)))) {
                return false;
            }
        }
        return true;
    }

    private static byte[] unitsOf(String text) {
        ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
        units.asCharBuffer().put(text);
        return units.array();
    }

    /** It is read as the text of its name. */
    public void writeConstant(Kind constant) throws IOException {
        beginKind(constant);
    }

    public void writeBytes(byte[] bytes) throws IOException {
        head(Head.BYTES);
        counted(bytes);
    }

    public void writeLongs(long[] numbers) throws IOException {
        head(Head.LONGS);
        count(numbers.length);
        for (int from = 0; from < numbers.length; from += BLOCK) {
            writeBlock(numbers, from, Math.min(numbers.length, from + BLOCK));
        }
    }

    private void writeBlock(long[] numbers, int from, int to) throws Full {
        long magnitudes = 0;
        for (int i = from; i < to; i++) {
            magnitudes |= numbers[i] ^ (numbers[i] >> 63);
        }
        int length = lengthOf(magnitudes);
        head(length);
        reserve(BLOCK * Long.BYTES);
        byte[] bytes = buffer;
        int at = size;
        for (int i = from; i < to; i++, at += length) {
            EIGHT_BYTES.set(bytes, at, numbers[i]);
        }
        size = at;
    }

    /** Precedes a list, or the values of an object in the order of the kind's fields. */
    public void beginKind(Kind kind) throws IOException {
        Integer index = kinds.get(kind);
        if (index == null) {
            index = kinds.size();
            kinds.put(kind, index);
        }
        if (index < Head.WHOLE - Head.EARLY_KIND) {
            head(Head.EARLY_KIND + index);
        } else {
            head(Head.KIND);
            count(index);
        }
    }

    public void endList() throws IOException {
        head(Head.END);
    }

    /** Before an object's first field: the number for references to it. */
    public int numberOfObject() {
        return size;
    }

    public void omitField() throws IOException {
        head(Head.ABSENT);
    }

    /** In place of the fields of an object that was written before. */
    public void writeReference(int number) throws IOException {
        shared.add(number);
        head(Head.REFERENCE);
        count(number);
    }

    public byte[] finish() throws IOException {
        ValueOutput start = new ValueOutput(limit);
        start.head(FIRST_BYTE);
        start.count(kinds.size());
        for (Kind kind : kinds.keySet()) {
            start.counted(kind.encoded);
        }
        start.count(shared.size());
        for (int offset : shared) {
            start.count(offset);
        }
        byte[] all = Arrays.copyOf(start.buffer, start.size + size);
        System.arraycopy(buffer, 0, all, start.size, size);
        return all;
    }

    private void head(int head) throws Full {
        reserve(1);
        buffer[size++] = (byte) head;
    }

    private void fixed(int head, long bits, int length) throws Full {
        reserve(LONGEST_NUMBER);
        buffer[size] = (byte) head;
        EIGHT_BYTES.set(buffer, size + 1, bits);
        size += 1 + length;
    }

    private void count(long unsigned) throws Full {
        reserve(LONGEST_NUMBER);
        byte[] to = buffer;
        int at = size;
        long rest = unsigned;
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            to[at++] = (byte) (rest | 0x80);
        }
        to[at] = (byte) rest;
        size = at + 1;
    }

    private void counted(byte[] bytes) throws Full {
        count(bytes.length);
        reserve(bytes.length);
        System.arraycopy(bytes, 0, buffer, size, bytes.length);
        size += bytes.length;
    }

    private void reserve(long more) throws Full {
        if (more > buffer.length - size) {
            grow(size + more);
        }
    }

    /** Leaves a little space after a large array, so that the fields behind it do not double the buffer. */
    private void grow(long needed) throws Full {
        if (needed > limit) {
            throw new Full(limit);
        }
        buffer = Arrays.copyOf(buffer, (int) Math.min(limit, Math.max(2L * buffer.length, needed + needed / 64)));
    }
}
