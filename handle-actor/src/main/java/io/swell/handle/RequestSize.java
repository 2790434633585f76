package io.swell.handle;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.ActorRef;
import io.swell.handle.routing.WaitingMemory.Part;
import io.swell.handle.routing.WaitingMemory.Size;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that a request takes, by following its fields. Encoding it would be exact, but a call within the JVM is
 * never encoded. The time is bounded: of a large collection, the first elements stand for all.
 */
final class RequestSize {

    /** From this size on, it matters whether requests share an object. */
    private static final long LARGE = 16 * 1_024;

    private static final int MOST_OBJECTS = 2_000;
    private static final int MOST_ELEMENTS = 32;
    private static final int MOST_LEVELS = 64;

    private static final int HEADER = 16;
    private static final int FIELD = 8;

    /** The size of a class's objects, and the fields to follow. */
    private record Layout(long bytes, List<Field> references) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return layoutOf(type);
        }
    };

    private final List<Part> largeParts = new ArrayList<>(0);

    /** The objects that lead to the present one, so that a cycle ends. */
    private final List<Object> path = new ArrayList<>();

    private int objects;

    private RequestSize() {}

    static Size of(Object request) {
        RequestSize walk = new RequestSize();
        try {
            return new Size(walk.measure(request, true), walk.largeParts);
        } catch (RuntimeException
                | LinkageError e) { // a collection that is changed meanwhile, or a field of a missing class
            return new Size(0, walk.largeParts);
        }
    }

    /** @param isExact false within elements that stand for others, whose bytes must all be returned */
    private long measure(@Nullable Object value, boolean isExact) {
        if (value == null || path.size() == MOST_LEVELS || isOnPath(value)) {
            return 0;
        }
        objects++;
        path.add(value);
        long bytes = HEADER + content(value, isExact);
        path.remove(path.size() - 1);
        if (isExact && bytes >= LARGE) {
            largeParts.add(new Part(value, bytes));
            return 0;
        }
        return bytes;
    }

    /** Collections are asked for their elements only if their fields cannot be read, as those of the JDK. */
    private long content(Object value, boolean isExact) {
        Class<?> type = value.getClass();
        if (value instanceof Object[] array) {
            return elements(Arrays.asList(array), FIELD, isExact);
        } else if (type.isArray()) {
            return (long) Array.getLength(value) * width(type.getComponentType());
        } else if (value instanceof Collection<?> some
                && LAYOUTS.get(type).references().isEmpty()) {
            return elements(some, some instanceof List ? FIELD : 4 * FIELD, isExact);
        } else if (value instanceof Map<?, ?> map
                && LAYOUTS.get(type).references().isEmpty()) {
            return elements(map.keySet(), 4 * FIELD, isExact) + elements(map.values(), 0, isExact);
        } else if (value instanceof Optional<?> optional) {
            return measure(optional.orElse(null), isExact);
        } else if (value instanceof String || value instanceof StringBuilder) {
            return HEADER + textBytes((CharSequence) value);
        } else if (value instanceof Buffer buffer) {
            return (long) buffer.capacity() * (buffer instanceof ByteBuffer ? 1 : Float.BYTES);
        } else if (value instanceof BitSet bits) {
            return bits.size() / Byte.SIZE;
        }
        Layout layout = LAYOUTS.get(type);
        long bytes = layout.bytes();
        for (Field field : layout.references()) {
            bytes += objects < MOST_OBJECTS ? measure(read(field, value), isExact) : 0;
        }
        return bytes;
    }

    private long elements(Collection<?> all, int bytesOfEntry, boolean isExact) {
        int size = all.size();
        long bytes = 0;
        int seen = 0;
        for (Iterator<?> it = all.iterator(); it.hasNext() && seen < MOST_ELEMENTS && objects < MOST_OBJECTS; seen++) {
            bytes += measure(it.next(), isExact && size <= MOST_ELEMENTS);
        }
        return (long) size * bytesOfEntry + (seen == 0 ? 0 : (long) Math.min(1e15, (double) bytes * size / seen));
    }

    private boolean isOnPath(Object value) {
        for (Object above : path) {
            if (above == value) {
                return true;
            }
        }
        return false;
    }

    /** The JVM stores Latin-1 text with one byte for a character, and all other text with two. */
    private static long textBytes(CharSequence text) {
        for (int i = 0; i < text.length(); i += 1 + text.length() / MOST_ELEMENTS) {
            if (text.charAt(i) > 0xff) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    /** What belongs to all requests, or is not sent with one, is not followed. */
    private static Layout layoutOf(Class<?> type) {
        boolean isShared = Enum.class.isAssignableFrom(type)
                || ActorRef.class.isAssignableFrom(type)
                || akka.actor.ActorRef.class.isAssignableFrom(type)
                || ClassicActorSystemProvider.class.isAssignableFrom(type);
        long bytes = 0;
        List<Field> references = new ArrayList<>();
        for (Class<?> owner = type; owner != null && !isShared; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                bytes += FIELD;
                // The collections of libraries keep their elements in transient fields.
                boolean isSent = !Modifier.isTransient(field.getModifiers())
                        || Iterable.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type);
                if (isSent && !field.getType().isPrimitive() && !isOfJdk(owner) && field.trySetAccessible()) {
                    references.add(field);
                }
            }
        }
        return new Layout(bytes, List.copyOf(references));
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            return null;
        }
    }

    private static int width(Class<?> primitive) {
        if (primitive == long.class || primitive == double.class) {
            return Long.BYTES;
        } else if (primitive == int.class || primitive == float.class) {
            return Integer.BYTES;
        }
        return primitive == short.class || primitive == char.class ? Short.BYTES : 1;
    }
}
