package io.swell.shared.codec;

import io.swell.shared.codec.wire.Kind.Shape;
import java.io.IOException;
import java.util.List;

/** Writes and reads the objects of one class. They are never null. Thread-safe. */
interface Codec {

    /** A declared type within this one. The step leads to it, as in {@code .name} or {@code []}. */
    record Part(String step, TypeCodec codec) {}

    /** Throws a {@link ValueRefusal} if the value would not arrive whole. */
    void write(Object value, ValueWriter out) throws IOException;

    /** Writes what an {@link Inspection} may read of the value. */
    default void inspect(Object value, ValueWriter out) throws IOException {
        out.passOver(value);
    }

    /** Begins at the value's first token, and ends at its last. */
    Object read(ValueReader in) throws IOException;

    /** How the compact format marks what {@link #write} writes. */
    default Shape shape() {
        return Shape.OPAQUE;
    }

    /** The names of the values that it writes first. */
    default List<String> fieldNames() {
        return List.of();
    }

    /** The declared types that must be sendable for this one to be. */
    default List<Part> parts() {
        return List.of();
    }

    /** For a class that cannot be sent. */
    record Refusing(Class<?> type, String why) implements Codec {

        ValueRefusal refusal() {
            return ValueRefusal.of(type, why);
        }

        @Override
        public void write(Object value, ValueWriter out) {
            throw refusal();
        }

        @Override
        public void inspect(Object value, ValueWriter out) throws IOException {
            write(value, out);
        }

        @Override
        public Object read(ValueReader in) {
            throw refusal();
        }
    }
}
