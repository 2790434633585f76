package io.swell.shared.codec.modules;

import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the defaults of a Kotlin class by creating a sample. The compiler adds a second constructor for them, which takes a bit for each
 * parameter that is left out. This needs neither {@code kotlin-reflect} nor {@code -java-parameters}.
 */
final class KotlinModule implements LibraryModule {

    private static final String MARKER = "kotlin.jvm.internal.DefaultConstructorMarker";

    /** @param masks the number of parameters with bits, which the marker follows; 0 if there are no defaults */
    private record Sample(Constructor<?> constructor, List<String> parameters, int masks, Map<String, Field> byName)
            implements Defaults {

        @Override
        public Map<String, @Nullable Object> of(Map<String, @Nullable Object> fields, Set<String> missing)
                throws ReflectiveOperationException {
            @Nullable Object[] arguments = new Object[constructor.getParameterCount()];
            int[] leftOut = new int[masksFor(parameters)];
            for (int i = 0; i < parameters.size(); i++) {
                arguments[i] = fields.get(parameters.get(i));
                leftOut[i / Integer.SIZE] |= missing.contains(parameters.get(i)) ? 1 << (i % Integer.SIZE) : 0;
            }
            for (int i = 0; i < masks; i++) {
                arguments[parameters.size() + i] = leftOut[i];
            }
            Object sample = constructor.newInstance(arguments);
            Map<String, @Nullable Object> defaults = new HashMap<>();
            for (String name : missing) {
                Field field = byName.get(name);
                if (field != null && field.trySetAccessible()) {
                    defaults.put(name, field.get(sample));
                }
            }
            return defaults;
        }
    }

    @Override
    public Optional<Defaults> defaultsOf(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .filter(it -> it.annotationType().getName().equals("kotlin.Metadata"))
                .findAny()
                .flatMap(metadata -> sampleOf(type, metadata));
    }

    private static Optional<Defaults> sampleOf(Class<?> type, Annotation metadata) {
        Map<String, Field> fields = new HashMap<>();
        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isStatic(it.getModifiers()))
                .forEach(it -> fields.putIfAbsent(it.getName(), it));
        List<Field> properties = namesBeforeFirstSignature(metadata)
                .map(fields::get)
                .filter(Objects::nonNull)
                .toList();
        List<String> names = properties.stream().map(Field::getName).toList();
        List<String> plain =
                properties.stream().map(it -> it.getType().getName()).toList();
        List<String> withBits = new ArrayList<>(plain);
        withBits.addAll(Collections.nCopies(masksFor(names), "int"));
        withBits.add(MARKER);
        return constructorOf(type, withBits)
                .<Defaults>map(it -> new Sample(it, names, masksFor(names), fields))
                .or(() -> constructorOf(type, plain).map(it -> new Sample(it, names, 0, fields)));
    }

    /** The metadata lists its texts in the order of their first use, and describes the primary constructor first. */
    private static Stream<String> namesBeforeFirstSignature(Annotation metadata) {
        try {
            return Stream.of(
                            (String[]) metadata.annotationType().getMethod("d2").invoke(metadata))
                    .takeWhile(it -> !it.startsWith("("));
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "read");
        }
    }

    private static int masksFor(List<String> parameters) {
        return (parameters.size() + Integer.SIZE - 1) / Integer.SIZE;
    }

    private static Optional<Constructor<?>> constructorOf(Class<?> type, List<String> parameters) {
        return Stream.of(type.getDeclaredConstructors())
                .filter(it -> Stream.of(it.getParameterTypes())
                                .map(Class::getName)
                                .toList()
                                .equals(parameters)
                        && it.trySetAccessible())
                .findAny();
    }
}
