package io.swell.shared.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.swell.shared.text.Failures;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/** Gives messages of Protocol Buffers their standard JSON. It uses reflection, since the libraries are the application's. */
@SuppressWarnings("serial") // never serialized
final class ProtobufJson {

    private static final String MESSAGE = "com.google.protobuf.Message";
    private static final String FORMAT = "com.google.protobuf.util.JsonFormat";
    private static final String NO_LIBRARY = "a protobuf message needs protobuf-java-util on the class path";

    private ProtobufJson() {}

    static boolean isMessage(JavaType type) {
        return ClassUtil.findRawSuperTypes(type.getRawClass(), null, true).stream()
                .anyMatch(it -> it.getName().equals(MESSAGE));
    }

    /** A module of the application for these messages takes precedence, since it is registered later. */
    static SimpleModule module(ClassLoader classes) {
        SimpleModule module = new SimpleModule("swell-protobuf");
        try {
            Class<?> message = Class.forName(MESSAGE, false, classes);
            module.addSerializer(message, new Printer(classes));
            module.setDeserializers(new SimpleDeserializers() {
                @Override
                public @Nullable JsonDeserializer<?> findBeanDeserializer(
                        JavaType type, DeserializationConfig config, BeanDescription description) {
                    return type.isTypeOrSubTypeOf(message) ? new Merger(type, classes) : null;
                }
            });
        } catch (ClassNotFoundException noProtobuf) {
            // the module stays empty
        }
        return module;
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static final class Printer extends StdSerializer<Object> {

        private final ClassLoader classes;

        Printer(ClassLoader classes) {
            super(Object.class);
            this.classes = classes;
        }

        @Override
        public void serialize(Object message, JsonGenerator out, SerializerProvider provider) throws IOException {
            try {
                Object printer = call(
                        classes.loadClass(FORMAT).getMethod("printer").invoke(null), "omittingInsignificantWhitespace");
                out.writeRawValue((String) printer.getClass()
                        .getMethod("print", classes.loadClass(MESSAGE + "OrBuilder"))
                        .invoke(printer, message));
            } catch (InvocationTargetException e) {
                throw JsonMappingException.from(provider, Failures.rootCause(e), e.getCause());
            } catch (ReflectiveOperationException e) {
                throw JsonMappingException.from(provider, NO_LIBRARY, e);
            }
        }
    }

    private static final class Merger extends StdDeserializer<Object> {

        private final ClassLoader classes;

        Merger(JavaType type, ClassLoader classes) {
            super(type);
            this.classes = classes;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            String json = context.readTree(in).toString();
            try {
                Object parser = classes.loadClass(FORMAT).getMethod("parser").invoke(null);
                Class<?> builders = classes.loadClass(MESSAGE + "$Builder");
                Object builder = handledType().getMethod("newBuilder").invoke(null);
                parser.getClass().getMethod("merge", String.class, builders).invoke(parser, json, builder);
                return builders.getMethod("build").invoke(builder);
            } catch (InvocationTargetException e) {
                throw ValueInstantiationException.from(in, "it does not fit", getValueType(), e.getCause());
            } catch (ReflectiveOperationException _) {
                throw new RealConstructors.CannotCreate(context, NO_LIBRARY);
            }
        }
    }
}
