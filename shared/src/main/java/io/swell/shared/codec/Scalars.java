package io.swell.shared.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** Serializes enums, and the simple values that CBOR supports directly, such as numbers and strings. */
final class Scalars {

    /** One class for all, so that the JIT compiler can inline it where most values pass. */
    enum Item implements Codec {
        BOOLEAN(Boolean.class, JsonToken.VALUE_TRUE, JsonToken.VALUE_FALSE),
        BYTE(Byte.class, JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_NUMBER_INT),
        SHORT(Short.class, JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_NUMBER_INT),
        CHARACTER(Character.class, JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_NUMBER_INT),
        INTEGER(Integer.class, JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_NUMBER_INT),
        LONG(Long.class, JsonToken.VALUE_NUMBER_INT, JsonToken.VALUE_NUMBER_INT),
        FLOAT(Float.class, JsonToken.VALUE_NUMBER_FLOAT, JsonToken.VALUE_NUMBER_INT),
        DOUBLE(Double.class, JsonToken.VALUE_NUMBER_FLOAT, JsonToken.VALUE_NUMBER_INT),
        TEXT(String.class, JsonToken.VALUE_STRING, JsonToken.VALUE_EMBEDDED_OBJECT),
        BYTES(byte[].class, JsonToken.VALUE_EMBEDDED_OBJECT, JsonToken.VALUE_EMBEDDED_OBJECT),
        LONGS(long[].class, JsonToken.START_ARRAY, JsonToken.START_ARRAY);

        private final Class<?> type;
        private final JsonToken usual;
        private final JsonToken other;

        Item(Class<?> type, JsonToken usual, JsonToken other) {
            this.type = type;
            this.usual = usual;
            this.other = other;
        }

        @Override
        public void write(Object value, ValueWriter out) throws IOException {
            CBORGenerator cbor = out.cbor();
            switch (this) {
                case BOOLEAN -> cbor.writeBoolean((Boolean) value);
                case BYTE, SHORT, INTEGER -> cbor.writeNumber(((Number) value).intValue());
                case CHARACTER -> cbor.writeNumber((int) ((Character) value).charValue());
                case LONG -> cbor.writeNumber(((Long) value).longValue());
                case FLOAT -> cbor.writeNumber(((Float) value).floatValue());
                case DOUBLE -> cbor.writeNumber(((Double) value).doubleValue());
                case TEXT -> writeText(cbor, (String) value);
                case BYTES -> cbor.writeBinary((byte[]) value);
                case LONGS -> cbor.writeArray((long[]) value, 0, ((long[]) value).length);
            }
        }

        @Override
        public Object read(ValueReader in) throws IOException {
            CBORParser cbor = in.cbor();
            if (cbor.currentToken() != usual) {
                in.expect(other, type);
            }
            return switch (this) {
                case BOOLEAN -> cbor.getBooleanValue();
                case BYTE -> cbor.getByteValue();
                case SHORT -> cbor.getShortValue();
                case CHARACTER -> (char) cbor.getIntValue();
                case INTEGER -> cbor.getIntValue();
                case LONG -> cbor.getLongValue();
                case FLOAT -> cbor.getFloatValue();
                case DOUBLE -> cbor.getDoubleValue();
                case TEXT -> readText(cbor);
                case BYTES -> cbor.getBinaryValue();
                case LONGS -> readLongs(cbor);
            };
        }
    }

    private static final Map<Class<?>, Codec> ALL =
            Arrays.stream(Item.values()).collect(Collectors.toUnmodifiableMap(it -> it.type, it -> it));

    private Scalars() {}

    static Map<Class<?>, Codec> all() {
        return ALL;
    }

    /** Whether UTF-8 can hold it. It cannot hold half of a surrogate pair, which {@code substring} leaves of an emoji. */
    static boolean isUnicode(String text) {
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

    private static void writeText(CBORGenerator out, String text) throws IOException {
        if (isUnicode(text)) {
            out.writeString(text);
        } else {
            ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
            units.asCharBuffer().put(text);
            out.writeBinary(units.array());
        }
    }

    private static String readText(CBORParser in) throws IOException {
        return in.currentToken() == JsonToken.VALUE_STRING
                ? in.getText()
                : ByteBuffer.wrap(in.getBinaryValue()).asCharBuffer().toString();
    }

    private static long[] readLongs(CBORParser in) throws IOException {
        long[] numbers = new long[2]; // most are a time or a UUID
        int count = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (count == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * count);
            }
            numbers[count++] = in.getLongValue();
        }
        return count == numbers.length ? numbers : Arrays.copyOf(numbers, count);
    }

    /** By the names of the constants. */
    static Codec ofEnum(Class<?> type) {
        Map<String, Object> constants =
                Arrays.stream(type.getEnumConstants()).collect(Collectors.toMap(it -> ((Enum<?>) it).name(), it -> it));
        return new Codec() {
            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                out.cbor().writeString(((Enum<?>) value).name());
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                in.expect(JsonToken.VALUE_STRING, type);
                Object constant = constants.get(in.cbor().getText());
                if (constant == null) {
                    throw new ValueRefusal("is " + in.cbor().getText() + ", which " + type.getName()
                            + " does not have in this process; update all processes before a new constant is used");
                }
                return constant;
            }
        };
    }

    /** For a class with a single object, such as an {@code object} of Kotlin or Scala. */
    static Codec ofOnly(Object instance) {
        return new Codec() {
            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                out.cbor().writeStartObject();
                out.cbor().writeEndObject();
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                in.cbor().skipChildren();
                return instance;
            }
        };
    }
}
