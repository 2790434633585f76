package io.swell.shared.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Deserializes one value that a {@link ValueWriter} wrote. */
final class ValueReader {

    /** Fills a set or a map, whose keys may not have had their hash codes yet when they were read. */
    interface Filling {
        void fill();

        /** Throws a {@link ValueRefusal} if a key cannot be found in it. */
        void verify();
    }

    private static final int NO_CYCLE = Integer.MAX_VALUE;

    private static final class Numbered {
        private final Object object;

        /** Among the objects whose fields are being read; {@link #NO_CYCLE} once it is complete. */
        private int depth;

        Numbered(Object object, int depth) {
            this.object = object;
            this.depth = depth;
        }
    }

    private final byte[] bytes;
    private final Map<Integer, Numbered> objects = new HashMap<>();
    private final List<Filling> fillings = new ArrayList<>();
    private CBORParser cbor;
    private @Nullable Map<Integer, Integer> offsets;
    private int depth;

    /** The depth of the outermost incomplete object that one of its own parts refers to. */
    private int cycleStart = NO_CYCLE;

    private int referencesInCycles;

    /** The fillings before this one are done. */
    private int filled;

    private ValueReader(byte[] bytes, CBORParser cbor) {
        this.bytes = bytes;
        this.cbor = cbor;
    }

    static @Nullable Object valueOf(byte[] bytes, TypeCodec codec) throws IOException {
        try (CBORParser cbor = parser(bytes, 1)) {
            ValueReader in = new ValueReader(bytes, cbor);
            Object value = in.next(codec);
            in.fillings.forEach(Filling::verify);
            return value;
        }
    }

    private static CBORParser parser(byte[] bytes, int offset) throws IOException {
        return ValueWriter.CBOR.createParser(bytes, offset, bytes.length - offset);
    }

    CBORParser cbor() {
        return cbor;
    }

    @Nullable
    Object next(TypeCodec codec) throws IOException {
        cbor.nextToken();
        return codec.read(this);
    }

    /** Goes to the next element of an array, and returns whether there is one. */
    boolean hasElement() throws IOException {
        JsonToken token = cbor.nextToken();
        if (token == null) {
            throw new ValueRefusal("is cut off");
        }
        return token != JsonToken.END_ARRAY;
    }

    void expect(JsonToken token, Class<?> type) {
        if (cbor.currentToken() != token) {
            throw mismatch(type);
        }
    }

    ValueRefusal mismatch(Class<?> type) {
        return new ValueRefusal(
                "does not fit a " + type.getTypeName()
                        + "; the sender declares another type for it, so add a new field or method in place of changing a type");
    }

    /** The number at the start of an object; -1 if it has none. Ends at that number, or else at the first field or the end. */
    int number() throws IOException {
        if (!cbor.nextFieldName(ValueWriter.NUMBER)) {
            return -1;
        }
        cbor.nextToken();
        return cbor.getIntValue();
    }

    /** The object with this number, if it has been read. */
    @Nullable
    Object known(int number) {
        Numbered known = objects.get(number);
        if (known == null) {
            return null;
        }
        cycleStart = Math.min(cycleStart, known.depth);
        referencesInCycles += cycleStart == NO_CYCLE ? 0 : 1;
        return known.object;
    }

    /** Reads an object whose first occurrence was skipped, since this version of a class does not have that field. */
    Object skipped(int number, Codec codec) throws IOException {
        Integer offset = offsets().get(number);
        if (offset == null) {
            throw new ValueRefusal("refers to an object that the message does not contain");
        }
        CBORParser outer = cbor;
        try (CBORParser again = parser(bytes, offset)) {
            cbor = again;
            again.nextToken();
            return codec.read(this);
        } finally {
            cbor = outer;
        }
    }

    private Map<Integer, Integer> offsets() throws IOException {
        if (offsets == null) {
            offsets = new HashMap<>();
            try (CBORParser all = parser(bytes, 1)) {
                while (all.nextToken() != null) {
                    if (all.currentToken() == JsonToken.FIELD_NAME
                            && all.currentName().equals(ValueWriter.NUMBER.getValue())) {
                        // The object begins with the one byte before its first key.
                        int offset = (int) all.currentTokenLocation().getByteOffset() - 1;
                        offsets.put(all.nextIntValue(-1), offset);
                    }
                }
            }
        }
        return offsets;
    }

    /** From now on, references to the number give this object. */
    void begin(int number, Object object) {
        depth++;
        if (number >= 0) {
            objects.put(number, new Numbered(object, depth));
        }
    }

    void end(int number) {
        if (number >= 0) {
            Objects.requireNonNull(objects.get(number)).depth = NO_CYCLE;
        }
        if (cycleStart == depth--) {
            cycleStart = NO_CYCLE;
            fillFrom(filled);
            filled = fillings.size();
        }
    }

    /** Grows when something is read that may lead to an incomplete object. */
    int referencesInCycles() {
        return referencesInCycles;
    }

    boolean isInCycle() {
        return cycleStart != NO_CYCLE;
    }

    /** Fills when the cycle is complete. */
    void fillLater(Filling filling) {
        fillings.add(filling);
    }

    /** A mark for {@link #fillFrom}. */
    int fillings() {
        return fillings.size();
    }

    /** For parts that a constructor is about to get. A filling may run more than once. */
    void fillFrom(int mark) {
        for (int i = Math.max(mark, filled); i < fillings.size(); i++) {
            fillings.get(i).fill();
        }
    }
}
