package io.swell.shared.codec;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The codecs of the classes that CBOR has items for, and of enums. */
final class Scalars {

    private interface Writing<T> {
        void write(CBORGenerator out, T value) throws IOException;
    }

    private interface Reading<T> {
        T read(CBORParser in) throws IOException;
    }

    private static final Map<Class<?>, Codec> ALL = new HashMap<>();

    static {
        JsonToken whole = JsonToken.VALUE_NUMBER_INT;
        JsonToken fraction = JsonToken.VALUE_NUMBER_FLOAT;
        JsonToken binary = JsonToken.VALUE_EMBEDDED_OBJECT;
        add(
                Boolean.class,
                JsonToken.VALUE_TRUE,
                JsonToken.VALUE_FALSE,
                CBORGenerator::writeBoolean,
                CBORParser::getBooleanValue);
        add(Byte.class, whole, whole, (out, it) -> out.writeNumber(it.intValue()), CBORParser::getByteValue);
        add(Short.class, whole, whole, (out, it) -> out.writeNumber(it.intValue()), CBORParser::getShortValue);
        add(Character.class, whole, whole, (out, it) -> out.writeNumber((int) it.charValue()), in ->
                (char) in.getIntValue());
        add(Integer.class, whole, whole, (out, it) -> out.writeNumber(it.intValue()), CBORParser::getIntValue);
        add(Long.class, whole, whole, (out, it) -> out.writeNumber(it.longValue()), CBORParser::getLongValue);
        add(Float.class, fraction, whole, (out, it) -> out.writeNumber(it.floatValue()), CBORParser::getFloatValue);
        add(Double.class, fraction, whole, (out, it) -> out.writeNumber(it.doubleValue()), CBORParser::getDoubleValue);
        add(String.class, JsonToken.VALUE_STRING, binary, Scalars::writeText, Scalars::readText);
        add(byte[].class, binary, binary, CBORGenerator::writeBinary, CBORParser::getBinaryValue);
        add(
                long[].class,
                JsonToken.START_ARRAY,
                JsonToken.START_ARRAY,
                (out, it) -> out.writeArray(it, 0, it.length),
                Scalars::readLongs);
    }

    private Scalars() {}

    private static <T> void add(
            Class<T> type, JsonToken usual, JsonToken other, Writing<T> writing, Reading<T> reading) {
        ALL.put(type, new Codec() {
            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                writing.write(out.cbor(), type.cast(value));
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                if (in.cbor().currentToken() != usual) {
                    in.expect(other, type);
                }
                return reading.read(in.cbor());
            }
        });
    }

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
        LongStream.Builder numbers = LongStream.builder();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            numbers.add(in.getLongValue());
        }
        return numbers.build().toArray();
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
