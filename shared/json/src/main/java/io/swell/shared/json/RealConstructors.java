package io.swell.shared.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.StdValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.swell.shared.codec.Creators;
import io.swell.shared.codec.KnownClasses;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson call the constructor of an immutable class that was compiled without the names of its parameters, so that its checks
 * run. The only constructor is taken to have the fields in their order. Where that cannot be right, JSON is refused with the cure.
 */
@SuppressWarnings("serial") // never serialized
final class RealConstructors extends NopAnnotationIntrospector {

    /** Its message says what the application must change. */
    static final class CannotCreate extends JsonMappingException {
        CannotCreate(DeserializationContext context, String why) {
            super(context.getParser(), why);
        }
    }

    private RealConstructors() {}

    static void addTo(SetupContext context, boolean hasKotlinModule) {
        context.appendAnnotationIntrospector(new RealConstructors());
        context.addValueInstantiators((config, description, usual) -> {
            Class<?> type = description.getBeanClass();
            if (!(usual instanceof StdValueInstantiator standard)
                    || !KnownClasses.isOfApplication(type)
                    || type.isEnum()
                    || Modifier.isAbstract(type.getModifiers())) {
                return usual;
            } else if (!hasKotlinModule && hasKotlinDefaults(type)) {
                return new WithoutKotlinModule(standard);
            }
            List<Field> fields = fieldsAsParameters(type);
            return Creators.onlyInstance(type)
                    .<ValueInstantiator>map(only -> new OnlyInstance(standard, only))
                    .orElse(fields.size() > 1 && !hasAnnotatedCreator(type) ? new InOrder(standard, fields) : usual);
        });
    }

    @Override
    public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
        if (member instanceof AnnotatedParameter parameter
                && parameter.getMember() instanceof Constructor<?> constructor) {
            List<Field> fields = fieldsAsParameters(constructor.getDeclaringClass());
            return fields.isEmpty() || constructor.isSynthetic() || hasAnnotatedCreator(constructor.getDeclaringClass())
                    ? null
                    : fields.get(parameter.getIndex()).getName();
        }
        return null;
    }

    /** The fields for which the parameters of the only constructor stand; empty if they have names, or do not fit. */
    private static List<Field> fieldsAsParameters(Class<?> type) {
        List<Constructor<?>> constructors = Stream.of(type.getDeclaredConstructors())
                .filter(it -> !it.isSynthetic())
                .toList();
        if (constructors.size() != 1
                || type.isRecord()
                || type.isEnum()
                || !KnownClasses.isOfApplication(type)
                || Stream.of(constructors.getFirst().getParameters()).anyMatch(it -> it.isNamePresent())) {
            return List.of();
        }
        List<Class<?>> parameters = List.of(constructors.getFirst().getParameterTypes());
        List<Field> all = DataClasses.fieldsOf(type).toList();
        return Stream.of(
                        all,
                        all.stream()
                                .filter(it -> Modifier.isFinal(it.getModifiers()))
                                .toList())
                .filter(fields -> fields.stream().map(Field::getType).toList().equals(parameters))
                .findFirst()
                .orElse(List.of());
    }

    private static boolean hasAnnotatedCreator(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .flatMap(it -> Stream.concat(
                        Stream.of(it.getAnnotations()),
                        Stream.of(it.getParameterAnnotations()).flatMap(Stream::of)))
                .anyMatch(it -> it instanceof JsonCreator
                        || it instanceof JsonProperty
                        || it.annotationType().getSimpleName().equals("ConstructorProperties"));
    }

    /** Kotlin adds a constructor that ends with a mask of the missing arguments, and a marker. */
    private static boolean hasKotlinDefaults(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .map(Constructor::getParameterTypes)
                .anyMatch(types -> types.length > 2
                        && types[types.length - 2] == int.class
                        && types[types.length - 1].getName().equals("kotlin.jvm.internal.DefaultConstructorMarker"));
    }

    /** Notices a constructor whose parameters of one type are in another order than the fields. */
    private static final class InOrder extends StdValueInstantiator {

        private final List<Field> fields;

        InOrder(StdValueInstantiator usual, List<Field> fields) {
            super(usual);
            this.fields = fields;
            fields.forEach(Field::trySetAccessible);
        }

        @Override
        public Object createFromObjectWith(DeserializationContext context, Object[] arguments) throws IOException {
            Object created = super.createFromObjectWith(context, arguments);
            for (int i = 0; i < Math.min(arguments.length, fields.size()); i++) {
                Object kept = valueOf(fields.get(i), created);
                if (kept != null
                        && !kept.equals(arguments[i])
                        && Arrays.asList(arguments).contains(kept)) {
                    throw new CannotCreate(
                            context,
                            "the parameters of its constructor are not in the order of its fields; compile it with javac -parameters");
                }
            }
            return created;
        }

        private static @Nullable Object valueOf(Field field, Object owner) {
            try {
                return field.get(owner);
            } catch (IllegalAccessException closedModule) {
                return null;
            }
        }
    }

    /** A Kotlin {@code object} stays the only one of its class. */
    private static final class OnlyInstance extends StdValueInstantiator {

        private final Object only;

        OnlyInstance(StdValueInstantiator usual, Object only) {
            super(usual);
            this.only = only;
        }

        @Override
        public boolean canCreateUsingDefault() {
            return true;
        }

        @Override
        public Object createUsingDefault(DeserializationContext context) {
            return only;
        }
    }

    /** Jackson alone would pass 0 and null in place of the defaults. */
    private static final class WithoutKotlinModule extends StdValueInstantiator {

        WithoutKotlinModule(StdValueInstantiator usual) {
            super(usual);
        }

        @Override
        public boolean canCreateUsingDefault() {
            return true;
        }

        @Override
        public Object createUsingDefault(DeserializationContext context) throws CannotCreate {
            throw new CannotCreate(
                    context, "it is a Kotlin class with defaults; add jackson-module-kotlin to the class path");
        }

        @Override
        public Object createFromObjectWith(DeserializationContext context, Object[] arguments) throws CannotCreate {
            return createUsingDefault(context);
        }
    }
}
