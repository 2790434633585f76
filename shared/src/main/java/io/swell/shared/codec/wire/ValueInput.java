package io.swell.shared.codec.wire;

import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link ValueOutput} wrote, token by token. Damaged bytes cause an {@link IOException}. A count is believed only if as many
 * bytes follow, so damaged input cannot fill the heap.
 */
public final class ValueInput {

    /** In place of the number of an object. */
    public static final int NONE = -1;

    /** Levels of values within values. */
    public static final int DEEPEST = 1_000;

    private final byte[] bytes;
    private final Kind[] kinds;
    private final int[] shared;
    private final int firstToken;
    private int position = 1;
    private int head;
    private Token token = Token.ABSENT;

    /** Of the current token: its number, its bits, its length, or the index of its kind. */
    private long argument;

    public ValueInput(byte[] bytes) throws IOException {
        this.bytes = bytes;
        this.kinds = new Kind[length()];
        for (int i = 0; i < kinds.length; i++) {
            int length = length();
            kinds[i] = Kind.parse(bytes, position, length);
            position += length;
        }
        this.shared = new int[length()];
        for (int i = 0; i < shared.length; i++) {
            shared[i] = (int) count();
        }
        this.firstToken = position;
    }

    private ValueInput(ValueInput outer, int offset) {
        this.bytes = outer.bytes;
        this.kinds = outer.kinds;
        this.shared = outer.shared;
        this.firstToken = outer.firstToken;
        this.position = firstToken + offset;
        this.head = outer.head;
        this.token = outer.token;
        this.argument = outer.argument;
    }

    public Token next() throws IOException {
        require(1);
        head = bytes[position++] & 0xFF;
        if (head < Head.SHORT_TEXT) {
            argument = head;
            token = Token.WHOLE;
        } else if (head < Head.EARLY_KIND) {
            token = pass(head - Head.SHORT_TEXT, Token.TEXT);
        } else if (head < Head.WHOLE) {
            token = kindAt(head - Head.EARLY_KIND);
        } else if (head > Head.WHOLE && head <= Head.WHOLE + Long.BYTES) {
            token = fixed(head - Head.WHOLE, Token.WHOLE);
        } else {
            token = outsideRanges();
        }
        return token;
    }

    private Token outsideRanges() throws IOException {
        return switch (head) {
            case Head.NULL -> Token.NULL;
            case Head.FALSE -> Token.FALSE;
            case Head.TRUE -> Token.TRUE;
            case Head.END -> Token.END;
            case Head.ABSENT -> Token.ABSENT;
            case Head.FLOAT -> fixed(Float.BYTES, Token.FRACTION);
            case Head.DOUBLE -> fixed(Double.BYTES, Token.FRACTION);
            case Head.TEXT, Head.UTF16 -> pass(length(), Token.TEXT);
            case Head.BYTES -> pass(length(), Token.BYTES);
            case Head.LONGS -> Token.LONGS;
            case Head.KIND -> kindAt(count());
            default -> throw new StreamCorruptedException("no value begins with the byte " + head);
        };
    }

    private Token pass(int length, Token found) throws IOException {
        require(length);
        argument = length;
        position += length;
        return found;
    }

    private Token kindAt(long index) throws IOException {
        if (index < 0 || index >= kinds.length) {
            throw new StreamCorruptedException("the message does not list its class");
        }
        head = Head.KIND;
        argument = index;
        return kinds[(int) index].shape().token;
    }

    private Token fixed(int length, Token found) throws IOException {
        require(length);
        position += length;
        argument = numberBefore(position, length);
        return found;
    }

    /** Reads the eight bytes that end with the number, and shifts the others out. */
    private long numberBefore(int end, int length) {
        long bits = end >= Long.BYTES
                ? (long) ValueOutput.EIGHT_BYTES.get(bytes, end - Long.BYTES)
                : (long) ValueOutput.EIGHT_BYTES.get(Arrays.copyOf(bytes, Long.BYTES), 0)
                        << (Long.SIZE - Byte.SIZE * end);
        return bits >> (Long.SIZE - Byte.SIZE * length);
    }

    private long count() throws IOException {
        long value = 0;
        for (int at = position, shift = 0; at < bytes.length && shift < Long.SIZE; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                position = at;
                return value;
            }
        }
        throw new EOFException("a number does not end");
    }

    private int length() throws IOException {
        long length = count();
        require(length);
        return (int) length;
    }

    private void require(long length) throws IOException {
        if (length < 0 || length > bytes.length - position) {
            throw new EOFException("the value is cut off");
        }
    }

    public Token token() {
        return token;
    }

    /** That of the current token; null for a plain value. */
    public @Nullable Kind kind() {
        return head == Head.KIND && token != Token.TEXT ? kinds[(int) argument] : null;
    }

    public long whole() {
        return argument;
    }

    public double fraction() {
        return head == Head.FLOAT ? Float.intBitsToFloat((int) argument) : Double.longBitsToDouble(argument);
    }

    public byte[] bytes() {
        return Arrays.copyOfRange(bytes, position - (int) argument, position);
    }

    /** Null if the value is something else. */
    public @Nullable String text() {
        if (token != Token.TEXT) {
            return null;
        }
        return switch (head) {
            case Head.KIND -> kinds[(int) argument].name();
            case Head.UTF16 -> ByteBuffer.wrap(bytes()).asCharBuffer().toString();
            default -> new String(bytes, position - (int) argument, (int) argument, StandardCharsets.UTF_8);
        };
    }

    /** Null if the value is something else. */
    public long @Nullable [] longs() throws IOException {
        if (token != Token.LONGS) {
            return null;
        }
        long[] numbers = new long[length()];
        for (int from = 0; from < numbers.length; from += ValueOutput.BLOCK) {
            int to = Math.min(numbers.length, from + ValueOutput.BLOCK);
            int length = length();
            if (length == 0 || length > Long.BYTES) {
                throw new StreamCorruptedException("no number has " + length + " bytes");
            }
            require((long) length * (to - from));
            int end = position;
            for (int i = from; i < to; i++) {
                end += length;
                numbers[i] = numberBefore(end, length);
            }
            position = end;
        }
        return numbers;
    }

    /** The number of the earlier object that the current value refers to, or {@link #NONE}. */
    public int reference() throws IOException {
        if (token != Token.FIELDS || position == bytes.length || bytes[position] != (byte) Head.REFERENCE) {
            return NONE;
        }
        position++;
        int offset = (int) count();
        if (offset < 0 || offset >= position - firstToken || Arrays.binarySearch(shared, offset) < 0) {
            throw new StreamCorruptedException("it refers to an object that the message does not contain");
        }
        return offset;
    }

    /** At {@link Token#FIELDS}: the number by which later values may refer to this object, or {@link #NONE}. */
    public int numberOfObject() {
        return Arrays.binarySearch(shared, position - firstToken) < 0 ? NONE : position - firstToken;
    }

    /** Goes to the last token of the current value. */
    public void skip() throws IOException {
        skip(0);
    }

    private void skip(int depth) throws IOException {
        if (depth > DEEPEST) {
            throw new StreamCorruptedException("it is nested too deeply");
        }
        if (token == Token.LONGS) {
            longs();
        } else if (token == Token.LIST) {
            while (next() != Token.END) {
                skip(depth + 1);
            }
        } else if (token == Token.WRAPPED) {
            next();
            skip(depth + 1);
        } else if (token == Token.FIELDS && reference() == NONE) {
            for (int left = kinds[(int) argument].fields().size(); left > 0; left--) {
                next();
                skip(depth + 1);
            }
        }
    }

    /** At a reference: another input, which stands at that object. */
    public ValueInput at(int number) {
        return new ValueInput(this, number);
    }
}
