package io.swell.shared.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

/**
 * Recognizes the classes through which threads work together, such as atomics and concurrent collections. A copy of such an object has its
 * content but not its meaning: neither side sees what the other does with it.
 */
final class SharedObjects {

    private static final Set<String> PACKAGES = Set.of(
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.concurrent.locks",
            "com.google.common.util.concurrent");

    private static final List<Class<?>> TYPES = List.of(
            ConcurrentMap.class,
            BlockingQueue.class,
            scala.collection.concurrent.Map.class,
            Collections.synchronizedCollection(List.of()).getClass(),
            Collections.synchronizedMap(new HashMap<>()).getClass(),
            Collections.newSetFromMap(new HashMap<>()).getClass(),
            WeakHashMap.class); // only the sender holds its keys

    private static final String GUAVAS_MULTISET = "com.google.common.collect.ConcurrentHashMultiset";

    private SharedObjects() {}

    static boolean isOne(Class<?> type) {
        if (Enum.class.isAssignableFrom(type) || Throwable.class.isAssignableFrom(type)) {
            return false;
        }
        return TYPES.stream().anyMatch(it -> it.isAssignableFrom(type))
                || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                        .anyMatch(it -> !it.isArray()
                                && (PACKAGES.contains(it.getPackageName())
                                        || it.getName().equals(GUAVAS_MULTISET)));
    }

    /** A volatile field that is sent, such as a flag by which the sender cancels its job. */
    static Optional<Field> signalOf(Class<?> type) {
        return SentField.fieldsOf(type).stream()
                .filter(it -> Modifier.isVolatile(it.getModifiers())
                        && KnownClasses.isOfApplication(it.getDeclaringClass())
                        && !Caches.isOne(it))
                .findFirst();
    }

    static ValueRefusal refusal(Class<?> type) {
        return new ValueRefusal("is a " + type.getTypeName()
                + ", whose copy would not be shared with the sender; send its content, and changes as messages");
    }
}
