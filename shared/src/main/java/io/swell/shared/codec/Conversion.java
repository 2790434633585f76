package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends objects of a class that cannot be serialized directly, by converting them to and from another class, called their form. */
public record Conversion(
        Class<?> type, Class<?> form, Function<Object, Object> toForm, Function<Object, Object> fromForm) {

    /** The form of a class that holds one value, perhaps null. Paths in refusals leave it out. */
    record Content<T>(@Nullable T of) {}

    Codec codec(JavaType converted, ValueCodecs codecs) {
        TypeFactory types = codecs.types();
        JavaType[] arguments = converted.getBindings().getTypeParameters().toArray(JavaType[]::new);
        boolean passesArguments = arguments.length > 0 && arguments.length == form.getTypeParameters().length;
        TypeCodec ofForm =
                codecs.of(passesArguments ? types.constructParametricType(form, arguments) : types.constructType(form));
        return new Codec() {
            @Override
            public void write(Object value, ValueWriter out) {
                out.enter(value, ValueWriter.Created.FROM_PARTS);
                ofForm.write(apply(toForm, value), out);
                out.leave();
            }

            @Override
            public Object read(ValueReader in) throws IOException {
                int mark = in.fillings();
                Object arrived = ofForm.read(in);
                if (arrived == null) {
                    throw in.mismatch(type);
                }
                in.fillFrom(mark);
                return apply(fromForm, arrived);
            }

            @Override
            public List<Part> parts() {
                return List.of(new Part("", ofForm));
            }
        };
    }

    private Object apply(Function<Object, Object> function, Object value) {
        Object result = function.apply(value);
        if (result == null) {
            throw ValueRefusal.of(type, "its conversion returned null");
        }
        return result;
    }
}
