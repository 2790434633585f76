package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the value of a field that the sender's version of a class lacks, and that has no default. */
final class EmptyValues {

    /** The first that fits is used. They can be changed, since the field's owner may add to them. */
    private static final List<Class<?>> COLLECTIONS = List.of(
            ArrayList.class,
            LinkedHashSet.class,
            LinkedHashMap.class,
            TreeSet.class,
            TreeMap.class,
            ArrayDeque.class,
            ConcurrentHashMap.class,
            ConcurrentSkipListMap.class,
            LinkedBlockingDeque.class);

    /** Static methods, as the JDK and Guava name them. */
    private static final Set<String> FACTORIES = Set.of("empty", "absent", "of", "create");

    private EmptyValues() {}

    /** Gives zero, an empty array, collection or option, and otherwise null. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the enum is known only now
    static Callable<@Nullable Object> of(JavaType type, ValueCodecs codecs) {
        Class<?> raw = type.getRawClass();
        Class key = type.containedTypeOrUnknown(0).getRawClass();
        if (raw.isPrimitive()) {
            return () -> Array.get(Array.newInstance(raw, 1), 0);
        } else if (raw.isArray()) {
            return () -> Array.newInstance(raw.getComponentType(), 0);
        } else if ((raw == EnumSet.class || raw == EnumMap.class) && key.isEnum()) {
            return () -> raw == EnumSet.class ? EnumSet.noneOf(key) : new EnumMap(key);
        }
        boolean isCollection = raw == Iterable.class || OtherCollections.isCollection(raw);
        Optional<Constructor<?>> constructor = Stream.concat(COLLECTIONS.stream(), Stream.of(raw))
                .filter(it -> isCollection && raw.isAssignableFrom(it) && !Modifier.isAbstract(it.getModifiers()))
                .flatMap(it -> Stream.of(it.getConstructors()))
                .filter(it -> it.getParameterCount() == 0)
                .findFirst();
        if (constructor.isPresent()) {
            return constructor.get()::newInstance;
        } else if (isCollection || (codecs.converts(raw) && raw.getSimpleName().startsWith("Optional"))) {
            for (Method method : raw.getDeclaredMethods()) {
                if (FACTORIES.contains(method.getName())
                        && Modifier.isStatic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && method.canAccess(null)) {
                    return () -> method.invoke(null);
                }
            }
        }
        return () -> codecs.classes().modules().stream()
                .flatMap(it -> it.emptyOf(raw).stream())
                .findFirst()
                .orElse(null);
    }
}
