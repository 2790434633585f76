package io.swell.shared.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which collections may arrive as one of the JDK, since they are no more than their elements: views such as {@code subList},
 * and the containers of libraries. No signature names their classes, so a receiver could not know them.
 */
final class OtherCollections {

    /** Libraries whose collections, if they are not public, are only ways to keep or view elements. */
    private static final List<String> WITH_VIEWS = List.of("com.google.", "scala.", "akka.");

    /** The same, but their classes are public in byte code. */
    private static final List<String> WITH_PUBLIC_VIEWS = List.of("kotlin.", "org.hibernate.", "com.google.protobuf.");

    /** Limits the search for a key that has letters. */
    private static final int PROBED_KEYS = 8;

    private OtherCollections() {}

    static boolean isCollection(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }

    /** Whether an application knows this class of a library only by its supertypes. */
    static boolean isInternal(Class<?> type) {
        String name = type.getName();
        return Modifier.isPublic(type.getModifiers())
                ? WITH_PUBLIC_VIEWS.stream().anyMatch(name::startsWith)
                : KnownClasses.isOfJava(type)
                        || Stream.concat(WITH_VIEWS.stream(), WITH_PUBLIC_VIEWS.stream())
                                .anyMatch(name::startsWith);
    }

    /**
     * Whether a collection outside the JDK shows nothing but its elements. The fields of one that stores them itself are its storage,
     * unless they can be read, as the total of a page can. A subclass of {@code ArrayList} or the like needs no fields for that.
     */
    static boolean isOnlyElements(Class<?> type) {
        if (!isCollection(type) || KnownClasses.isOfJava(type) || type.isRecord()) {
            return false;
        }
        Class<?> base = SentField.baseOfJava(type);
        List<Field> fields =
                SentField.instanceFields(type).filter(it -> !it.isSynthetic()).toList();
        if (CollectionKind.of(base) != null) {
            return fields.isEmpty()
                    && SentField.ownClasses(type)
                            .flatMap(it -> Arrays.stream(it.getDeclaredMethods()))
                            .noneMatch(it -> changesBehaviorOf(base, it));
        }
        // A queue may have a bound or an order that its interface does not show.
        return !Queue.class.isAssignableFrom(type) && fields.stream().noneMatch(it -> isProperty(it, type));
    }

    private static boolean changesBehaviorOf(Class<?> base, Method method) {
        String name = method.getName();
        return !Modifier.isStatic(method.getModifiers())
                && !name.equals("toString")
                && !name.equals("clone")
                && (name.equals("removeEldestEntry") || hasMethod(base, name));
    }

    private static boolean isProperty(Field field, Class<?> type) {
        if (isCollection(field.getType()) || field.getType().isArray() || hasMethod(inPlaceOf(type), field.getName())) {
            return false;
        }
        return Modifier.isPublic(field.getModifiers())
                || Arrays.stream(type.getMethods())
                        .filter(it -> it.getParameterCount() == 0)
                        .anyMatch(getter -> Stream.of("", "get", "is")
                                .anyMatch(prefix -> getter.getName().equalsIgnoreCase(prefix + field.getName())));
    }

    private static boolean hasMethod(Class<?> type, String name) {
        return Arrays.stream(type.getMethods()).anyMatch(it -> it.getName().equals(name));
    }

    /** The JDK's class that keeps the elements and the order of this collection. */
    static Class<?> inPlaceOf(Class<?> type) {
        if (!isInternal(type) && CollectionKind.of(SentField.baseOfJava(type)) != null) {
            return SentField.baseOfJava(type);
        } else if (Map.class.isAssignableFrom(type)) {
            return SortedMap.class.isAssignableFrom(type) ? TreeMap.class : LinkedHashMap.class;
        } else if (EnumSet.class.isAssignableFrom(type)) {
            return EnumSet.class;
        } else if (Set.class.isAssignableFrom(type)) {
            return SortedSet.class.isAssignableFrom(type) ? TreeSet.class : LinkedHashSet.class;
        }
        return Queue.class.isAssignableFrom(type) ? LinkedList.class : ArrayList.class;
    }

    /** Refuses a set or map that ignores the case of its keys, as those for headers and columns do; a hash table would not. */
    static void requireExactKeys(Object collection) {
        Collection<?> keys = CollectionCodec.keysOf(collection);
        int probed = 0;
        for (Object key : keys) {
            if (!(key instanceof String text) || probed++ == PROBED_KEYS) {
                return;
            }
            String upper = text.toUpperCase(Locale.ROOT);
            String other = upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
            if (!other.equals(text)) {
                boolean isFound = collection instanceof Map<?, ?> map ? map.containsKey(other) : keys.contains(other);
                if (isFound && keys.stream().noneMatch(other::equals)) {
                    throw ValueRefusal.of(
                            collection.getClass(),
                            "it ignores the case of its keys, and its copy would not; copy it into a TreeMap or TreeSet"
                                    + " with String.CASE_INSENSITIVE_ORDER, or " + Cures.CONVERT);
                }
                return;
            }
        }
    }
}
