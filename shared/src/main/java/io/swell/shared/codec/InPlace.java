package io.swell.shared.codec;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** Gives an object the content of its copy, for the classes whose fields cannot be set. */
@SuppressWarnings({"unchecked", "rawtypes", "JavaUtilDate", "JdkObsolete"}) // class literals have no type arguments
final class InPlace {

    private record Way<T>(Class<T> type, BiConsumer<T, T> overwrite) {}

    private static final List<Way<?>> WAYS = List.of(
            new Way<>(Collection.class, InPlace::refill),
            new Way<>(Map.class, (to, from) -> {
                to.clear();
                to.putAll(from);
            }),
            new Way<>(scala.collection.mutable.Growable.class, (to, from) -> {
                to.clear();
                to.addAll((scala.collection.IterableOnce) from);
            }),
            new Way<>(Map.Entry.class, (to, from) -> to.setValue(from.getValue())),
            new Way<>(StringBuilder.class, (to, from) -> to.replace(0, to.length(), from.toString())),
            new Way<>(StringBuffer.class, (to, from) -> to.replace(0, to.length(), from.toString())),
            new Way<>(Date.class, (to, from) -> to.setTime(from.getTime())),
            new Way<>(Calendar.class, (to, from) -> {
                to.setTimeZone(from.getTimeZone());
                to.setTimeInMillis(from.getTimeInMillis());
            }),
            new Way<>(BitSet.class, (to, from) -> {
                to.clear();
                to.or(from);
            }),
            new Way<>(ByteBuffer.class, InPlace::refill),
            new Way<>(AtomicBoolean.class, (to, from) -> to.set(from.get())),
            new Way<>(AtomicInteger.class, (to, from) -> to.set(from.get())),
            new Way<>(AtomicLong.class, (to, from) -> to.set(from.get())),
            new Way<>(AtomicReference.class, (to, from) -> to.set(from.get())),
            new Way<>(ObjectNode.class, (to, from) -> to.removeAll().setAll(from)),
            new Way<>(ArrayNode.class, (to, from) -> to.removeAll().addAll(from)));

    private InPlace() {}

    static boolean canOverwrite(Class<?> type) {
        return type.isArray() || WAYS.stream().anyMatch(it -> it.type.isAssignableFrom(type));
    }

    static void overwrite(Object original, Object copy) {
        if (original.getClass().isArray()) {
            System.arraycopy(copy, 0, original, 0, Array.getLength(copy));
            return;
        }
        Way<Object> way = (Way<Object>) WAYS.stream()
                .filter(it -> it.type.isInstance(original) && it.type.isInstance(copy))
                .findFirst()
                .orElseThrow(() -> refusal(original));
        way.overwrite.accept(original, copy);
    }

    static ValueRefusal refusal(Object changed) {
        return new ValueRefusal("has a " + changed.getClass().getTypeName()
                + " that the method changes, and the caller's cannot be changed alike; change a copy, and return it");
    }

    /** A list from {@code Arrays.asList} can be sorted, but not cleared. */
    private static void refill(Collection<Object> to, Collection<Object> from) {
        if (to instanceof List<Object> list && to instanceof RandomAccess && to.size() == from.size()) {
            int index = 0;
            for (Object element : from) {
                list.set(index++, element);
            }
        } else {
            to.clear();
            to.addAll(from);
        }
    }

    private static void refill(ByteBuffer to, ByteBuffer from) {
        to.limit(from.limit()).position(from.position()).order(from.order());
        if (!to.isReadOnly()) {
            to.put(0, from, 0, from.limit());
        }
    }
}
