package io.swell.controller;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts what each field of Swell's classes holds, from some root on. Unlike the size of the heap it is exact, and names a leak. */
public final class ObjectCensus {

    private record Held(String field, Object value) {}

    private final Map<String, Integer> counts = new TreeMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Queue<Held> open = new ArrayDeque<>();

    public ObjectCensus(Object root) {
        add("root", root);
        while (!open.isEmpty()) {
            Held next = open.remove();
            visit(next.field(), next.value());
        }
        seen.clear();
    }

    /** The fields that hold more than {@code tolerance} further objects or elements, each with both counts. */
    public Map<String, String> grownSince(ObjectCensus earlier, int tolerance) {
        Map<String, String> grown = new TreeMap<>();
        counts.forEach((field, count) -> {
            if (count > earlier.count(field) + tolerance) {
                grown.put(field, earlier.count(field) + " → " + count);
            }
        });
        return grown;
    }

    /** What one field holds, such as {@code ReplicaFleet.hosts}. */
    public int count(String field) {
        return counts.getOrDefault(field, 0);
    }

    public int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void add(String field, @Nullable Object value) {
        counts.merge(field, 1, Integer::sum);
        if (value != null && seen.add(value)) {
            open.add(new Held(field, value));
        }
    }

    private void visit(String field, Object value) {
        if (value instanceof Map<?, ?> map) {
            add(field, map.keySet());
            add(field, map.values());
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> add(field, element));
        } else if (value instanceof Object[] elements) {
            visit(field, Arrays.asList(elements));
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(content -> add(field, content));
        } else if (value instanceof BitSet bits) {
            counts.merge(field, bits.length(), Integer::sum);
        } else if (value.getClass().isArray()) {
            counts.merge(field, Array.getLength(value), Integer::sum);
        } else {
            for (Class<?> type = value.getClass();
                    type.getName().startsWith("io.swell.") && !type.isSynthetic();
                    type = type.getSuperclass()) {
                addFields(type, value);
            }
        }
    }

    private void addFields(Class<?> type, Object owner) {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                try {
                    field.setAccessible(true);
                    add(type.getSimpleName() + "." + field.getName(), field.get(owner));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
