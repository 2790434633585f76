package io.swell.shared.codec.modules;

import io.swell.shared.codec.LibraryModule;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the value of a field with {@code @Builder.Default}, which Lombok moves from the field to a static method. */
final class LombokModule implements LibraryModule {

    private static final String PREFIX = "$default$";

    @Override
    public Optional<Defaults> defaultsOf(Class<?> type) {
        Map<String, Method> methods = new HashMap<>();
        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.getName().startsWith(PREFIX) && it.trySetAccessible())
                .forEach(it -> methods.putIfAbsent(it.getName().substring(PREFIX.length()), it));
        return DefaultMethods.of(null, methods);
    }
}
