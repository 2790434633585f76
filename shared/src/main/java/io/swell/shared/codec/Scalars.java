package io.swell.shared.codec;

import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import io.swell.shared.codec.wire.ValueInput;
import io.swell.shared.codec.wire.ValueOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serializes enums, and the simple values that the formats support directly, such as numbers and strings. */
final class Scalars {

    /** One class for all, so that the JIT compiler can inline it where most values pass. */
    enum Item implements Codec {
        BOOLEAN(Boolean.class),
        BYTE(Byte.class),
        SHORT(Short.class),
        CHARACTER(Character.class),
        INTEGER(Integer.class),
        LONG(Long.class),
        FLOAT(Float.class),
        DOUBLE(Double.class),
        TEXT(String.class),
        BYTES(byte[].class),
        LONGS(long[].class);

        private final Class<?> type;

        Item(Class<?> type) {
            this.type = type;
        }

        @Override
        public Shape shape() {
            return this == CHARACTER ? Shape.OPAQUE : Shape.PLAIN;
        }

        @Override
        public void write(Object value, ValueWriter out) throws IOException {
            ValueOutput wire = out.wire();
            switch (this) {
                case BOOLEAN -> wire.writeBoolean((Boolean) value);
                case BYTE, SHORT, INTEGER, LONG -> wire.writeWhole(((Number) value).longValue());
                case CHARACTER -> wire.writeWhole((Character) value);
                case FLOAT -> wire.writeFloat((Float) value);
                case DOUBLE -> wire.writeDouble((Double) value);
                case TEXT -> wire.writeText((String) value);
                case BYTES -> wire.writeBytes((byte[]) value);
                case LONGS -> wire.writeLongs((long[]) value);
            }
        }

        @Override
        public void inspect(Object value, ValueWriter out) throws IOException {
            if (Inspection.isShort(value)) {
                write(value, out);
            } else {
                out.wire()
                        .writeWhole(Inspection.lengthOf(value)); // a conversion may have made it, so it has no identity
            }
        }

        @Override
        public Object read(ValueReader in) throws IOException {
            ValueInput wire = in.wire();
            Token token = wire.token();
            Object value = switch (this) {
                case BOOLEAN -> (token == Token.TRUE || token == Token.FALSE) ? token == Token.TRUE : null;
                case BYTE -> (byte) whole(in, Byte.MIN_VALUE, Byte.MAX_VALUE);
                case SHORT -> (short) whole(in, Short.MIN_VALUE, Short.MAX_VALUE);
                case CHARACTER -> (char) whole(in, Character.MIN_VALUE, Character.MAX_VALUE);
                case INTEGER -> (int) whole(in, Integer.MIN_VALUE, Integer.MAX_VALUE);
                case LONG -> whole(in, Long.MIN_VALUE, Long.MAX_VALUE);
                case FLOAT -> asFloat(fraction(in));
                case DOUBLE -> fraction(in);
                case TEXT -> wire.text();
                case BYTES -> token == Token.BYTES ? wire.bytes() : null;
                case LONGS -> wire.longs();
            };
            if (value == null) {
                throw in.mismatch(type);
            }
            return value;
        }

        private long whole(ValueReader in, long least, long most) throws IOException {
            in.expect(Token.WHOLE, type);
            long value = in.wire().whole();
            if (value < least || value > most) {
                throw in.mismatch(type);
            }
            return value;
        }

        private double fraction(ValueReader in) throws IOException {
            return in.wire().token() == Token.FRACTION
                    ? in.wire().fraction()
                    : (double) whole(in, -EXACT_IN_DOUBLE, EXACT_IN_DOUBLE);
        }

        private static @Nullable Float asFloat(double value) {
            return Double.compare((float) value, value) == 0 ? (float) value : null;
        }
    }

    /** A double holds all whole numbers up to this one. */
    private static final long EXACT_IN_DOUBLE = 1L << 53;

    private static final Map<Class<?>, Codec> ALL =
            Arrays.stream(Item.values()).collect(Collectors.toUnmodifiableMap(it -> it.type, it -> it));

    private Scalars() {}

    static Map<Class<?>, Codec> all() {
        return ALL;
    }

    /** By the names of the constants. */
    @SuppressWarnings("EnumOrdinal") // only as an index within this process
    static Codec ofEnum(Class<?> type) {
        Map<String, Object> constants =
                Arrays.stream(type.getEnumConstants()).collect(Collectors.toMap(it -> ((Enum<?>) it).name(), it -> it));
        Kind[] kinds = Arrays.stream(type.getEnumConstants())
                .map(it -> new Kind(Shape.CONSTANT, true, ((Enum<?>) it).name(), List.of()))
                .toArray(Kind[]::new);
        return new Codec() {
            @Override
            public Shape shape() {
                return Shape.PLAIN;
            }

            @Override
            public void write(Object value, ValueWriter out) throws IOException {
                out.wire().writeConstant(kinds[((Enum<?>) value).ordinal()]);
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                in.expect(Token.TEXT, type);
                String name = String.valueOf(in.wire().text());
                Object constant = constants.get(name);
                if (constant == null) {
                    throw new ValueRefusal("is " + KnownClasses.printable(name) + ", which " + type.getName()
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
            public Shape shape() {
                return Shape.FIELDS;
            }

            @Override
            public void write(Object value, ValueWriter out) {
                // Its kind names the object, and it has no fields.
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                in.expect(Token.FIELDS, instance.getClass());
                in.wire().skip();
                return instance;
            }
        };
    }
}
