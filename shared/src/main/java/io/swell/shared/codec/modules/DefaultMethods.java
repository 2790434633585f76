package io.swell.shared.codec.modules;

import io.swell.shared.codec.LibraryModule;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defaults for which a compiler has generated a method each.
 *
 * @param owner of the methods; null if they are static
 */
record DefaultMethods(@Nullable Object owner, Map<String, Method> byField) implements LibraryModule.Defaults {

    static Optional<LibraryModule.Defaults> of(@Nullable Object owner, Map<String, Method> byField) {
        return byField.isEmpty() ? Optional.empty() : Optional.of(new DefaultMethods(owner, byField));
    }

    /** In Scala, a default may depend on the parameters of an earlier list. */
    @Override
    public Map<String, @Nullable Object> of(Map<String, @Nullable Object> fields, Set<String> missing)
            throws ReflectiveOperationException {
        Map<String, @Nullable Object> defaults = new HashMap<>();
        for (String name : missing) {
            Method method = byField.get(name);
            if (method != null) {
                Object[] arguments = Stream.of(method.getParameters())
                        .map(it -> defaults.getOrDefault(it.getName(), fields.get(it.getName())))
                        .toArray();
                defaults.put(name, method.invoke(owner, arguments));
            }
        }
        return defaults;
    }
}
