package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.codec.wire.Kind.Shape;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends objects of a class that cannot be serialized directly, by converting them to and from another class, called their form. */
public record Conversion(
        Class<?> type, Class<?> form, Function<Object, Object> toForm, Function<Object, Object> fromForm) {

    /** The form of a class that holds one value, perhaps null. Paths in refusals leave it out. */
    public record Content<T>(@Nullable T of) {}

    /** Forms that mean the same as what they stand for, so that a field may change between types that have them. */
    private static final List<Class<?>> TRANSPARENT = List.of(
            String.class, Collection.class, Map.class, Content.class, BuiltInConversions.Pair.class, Instant.class);

    @SuppressWarnings("unchecked") // codecs pass only objects of these classes
    public static <T, F> Conversion of(
            Class<T> type,
            Class<F> form,
            Function<? super T, ? extends F> toForm,
            Function<? super F, ? extends T> fromForm) {
        return new Conversion(type, form, (Function<Object, Object>) toForm, (Function<Object, Object>) fromForm);
    }

    /** The same, but the sender refuses a value that its form would not restore. */
    public Conversion onlyIfEqual(String cure) {
        return new Conversion(
                type,
                form,
                value -> {
                    Object converted = toForm.apply(value);
                    if (!value.equals(fromForm.apply(converted))) {
                        throw ValueRefusal.of(value.getClass(), "its copy would differ; " + cure);
                    }
                    return converted;
                },
                fromForm);
    }

    Codec codec(JavaType converted, ValueCodecs codecs) {
        TypeFactory types = codecs.types();
        JavaType[] arguments = converted.getBindings().getTypeParameters().toArray(JavaType[]::new);
        boolean passesArguments = arguments.length > 0 && arguments.length == form.getTypeParameters().length;
        TypeCodec ofForm =
                codecs.of(passesArguments ? types.constructParametricType(form, arguments) : types.constructType(form));
        boolean isTransparent = type == int[].class || TRANSPARENT.stream().anyMatch(it -> it.isAssignableFrom(form));
        boolean isWatched = !codecs.isConvertedByApplication(type)
                && (form.getTypeParameters().length > 0 || InPlace.canOverwrite(type));
        return new Converting(this, ofForm, isTransparent ? Shape.TRANSPARENT : Shape.OPAQUE, isWatched);
    }

    /** @param isWatched whether a {@link ValueSnapshot} looks into it: it holds other values, or can be changed */
    record Converting(Conversion conversion, TypeCodec ofForm, Shape shape, boolean isWatched)
            implements Codec, Contents {

        @Override
        public void write(Object value, ValueWriter out) {
            out.enter(value, ValueWriter.Created.FROM_PARTS);
            ofForm.write(conversion.apply(conversion.toForm, value), out);
            out.leave();
        }

        @Override
        public void inspect(Object value, ValueWriter out) throws IOException {
            if (Inspection.mayConvert(value)) {
                write(value, out);
            } else {
                out.passOver(value);
            }
        }

        @Override
        public Object read(ValueReader in) throws IOException {
            int mark = in.fillings();
            Object arrived = ofForm.read(in);
            if (arrived == null) {
                throw in.mismatch(conversion.type);
            }
            in.fillFrom(mark);
            return conversion.apply(conversion.fromForm, arrived);
        }

        @Override
        public List<Part> parts() {
            return List.of(new Part("", ofForm));
        }

        @Override
        public TypeCodec codecOfEntry(int index) {
            return ofForm;
        }

        @Override
        public Object[] of(Object value) {
            return new Object[] {conversion.apply(conversion.toForm, value)};
        }

        @Override
        public Object with(Object copy, @Nullable Object[] content) {
            return conversion.apply(conversion.fromForm, Objects.requireNonNull(content[0]));
        }
    }

    private Object apply(Function<Object, Object> function, Object value) {
        Object result = function.apply(value);
        if (result == null) {
            throw ValueRefusal.of(type, "its conversion returned null");
        }
        return result;
    }
}
