package io.swell.handle.size;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.ActorRef;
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
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/** Reads what one object takes of the heap, and to which others it refers. It runs no code of the program but that of its collections. */
final class ObjectLayout {

    private static final int MOST_ELEMENTS = 32;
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

    private ObjectLayout() {}

    /**
     * Returns the object's own bytes. Collections are asked for their elements only if their fields cannot be read, as those of the JDK.
     *
     * @param children gets each object that it refers to, and for how many that one stands
     */
    static long visit(Object value, ObjDoubleConsumer<Object> children) {
        return HEADER + content(value, children);
    }

    private static long content(Object value, ObjDoubleConsumer<Object> children) {
        Class<?> type = value.getClass();
        if (value instanceof Object[] array) {
            return elements(Arrays.asList(array), FIELD, children);
        } else if (type.isArray()) {
            return (long) Array.getLength(value) * width(type.getComponentType());
        } else if (value instanceof Collection<?> some
                && LAYOUTS.get(type).references().isEmpty()) {
            return elements(some, some instanceof List ? FIELD : 4 * FIELD, children);
        } else if (value instanceof Map<?, ?> map
                && LAYOUTS.get(type).references().isEmpty()) {
            return elements(map.keySet(), 4 * FIELD, children) + elements(map.values(), 0, children);
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(child -> children.accept(child, 1));
            return 0;
        } else if (value instanceof String || value instanceof StringBuilder) {
            return HEADER + textBytes((CharSequence) value);
        } else if (value instanceof Buffer buffer) {
            return (long) buffer.capacity() * (buffer instanceof ByteBuffer ? 1 : Float.BYTES);
        } else if (value instanceof BitSet bits) {
            return bits.size() / Byte.SIZE;
        }
        Layout layout = LAYOUTS.get(type);
        for (Field field : layout.references()) {
            Object child = read(field, value);
            if (child != null) {
                children.accept(child, 1);
            }
        }
        return layout.bytes();
    }

    private static long elements(Collection<?> all, int bytesOfEntry, ObjDoubleConsumer<Object> children) {
        int size = all.size();
        double times = Math.max(1, (double) size / MOST_ELEMENTS);
        Iterator<?> it = all.iterator();
        for (int seen = 0; seen < MOST_ELEMENTS && it.hasNext(); seen++) {
            Object child = it.next();
            if (child != null) {
                children.accept(child, times);
            }
        }
        return (long) size * bytesOfEntry;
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
        } catch (IllegalAccessException _) {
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
