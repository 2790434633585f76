package io.swell.shared.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/** The constructor argument that a JDK collection needs besides its elements, such as a comparator. Some have no getter for it. */
enum CollectionSetting {
    NONE(Object.class),
    /** Null for the natural order. */
    COMPARATOR(Comparator.class),
    /** That of the set or map behind an unmodifiable or synchronized view; null if it is not sorted. */
    COMPARATOR_BEHIND(Comparator.class),
    /** Any constant of the enum, which gives its class. */
    CONSTANT(Object.class),
    CAPACITY(int.class),
    /** True, or null for the order of insertion. */
    ACCESS_ORDER(Boolean.class),
    /** Of {@link Properties}; null for none. */
    DEFAULTS(Properties.class);

    private final Class<?> type;

    CollectionSetting(Class<?> type) {
        this.type = type;
    }

    Class<?> type() {
        return type;
    }

    /** Does not change the collection. */
    @Nullable
    Object of(Object collection) {
        return switch (this) {
            case NONE -> null;
            case COMPARATOR -> comparatorOf(collection);
            case COMPARATOR_BEHIND -> comparatorBehind(collection);
            case CONSTANT -> anyConstant(collection);
            case CAPACITY -> capacityOf((BlockingQueue<?>) collection);
            case ACCESS_ORDER -> (collection instanceof LinkedHashMap<?, ?> map && hasAccessOrder(map)) ? true : null;
            case DEFAULTS -> defaultsOf((Properties) collection);
        };
    }

    private static @Nullable Comparator<?> comparatorOf(Object collection) {
        if (collection instanceof SortedMap<?, ?> map) {
            return map.comparator();
        } else if (collection instanceof SortedSet<?> set) {
            return set.comparator();
        } else if (collection instanceof PriorityBlockingQueue<?> queue) {
            return queue.comparator();
        }
        return collection instanceof PriorityQueue<?> queue ? queue.comparator() : null;
    }

    /** A view passes on the spliterator of what it shows. */
    private static @Nullable Comparator<?> comparatorBehind(Object view) {
        Spliterator<?> keys = CollectionCodec.keysOf(view).spliterator();
        if (!keys.hasCharacteristics(Spliterator.SORTED)) {
            return null;
        }
        return keys.getComparator() == null ? Comparator.<String>naturalOrder() : keys.getComparator();
    }

    private static @Nullable Object anyConstant(Object collection) {
        Collection<?> some = collection instanceof EnumSet<?> set && set.isEmpty()
                ? EnumSet.complementOf(set)
                : CollectionCodec.keysOf(collection);
        return some.isEmpty() ? null : some.iterator().next();
    }

    private static int capacityOf(BlockingQueue<?> queue) {
        return (int) Math.min(Integer.MAX_VALUE, (long) queue.size() + queue.remainingCapacity());
    }

    /**
     * Looks up the first key of a clone, which moves it to the end. The clone of a subclass shares the original's fields, so none of
     * the subclass's code may run on it; with fewer than two entries its order is then not seen.
     */
    @SuppressWarnings({"unchecked", "ReferenceEquality", "NonApiType"}) // nobody else sees the clone
    private static boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
        if (map.getClass() != LinkedHashMap.class && (map.size() < 2 || overridesLookUp(map.getClass()))) {
            return false;
        }
        Map<Object, Object> clone = (Map<Object, Object>) map.clone();
        while (clone.size() < 2) {
            clone.put(new Object(), "");
        }
        Object first = clone.keySet().iterator().next();
        var _ = clone.getOrDefault(first, "");
        return clone.keySet().iterator().next() != first;
    }

    private static boolean overridesLookUp(Class<?> subclass) {
        try {
            return !KnownClasses.isOfJava(subclass.getMethod("clone").getDeclaringClass())
                    || !KnownClasses.isOfJava(subclass.getMethod("getOrDefault", Object.class, Object.class)
                            .getDeclaringClass());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each LinkedHashMap has it", e);
        }
    }

    /** An emptied clone also shows the defaults that entries hide. */
    private static @Nullable Properties defaultsOf(Properties properties) {
        Properties shown = properties;
        if (properties.getClass() == Properties.class) {
            shown = (Properties) properties.clone();
            shown.clear();
        }
        Properties defaults = new Properties();
        for (String name : shown.stringPropertyNames()) {
            if (!shown.containsKey(name)) {
                defaults.setProperty(name, shown.getProperty(name));
            }
        }
        return defaults.isEmpty() ? null : defaults;
    }
}
