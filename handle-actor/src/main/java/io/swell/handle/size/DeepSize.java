package io.swell.handle.size;

import io.swell.handle.queue.WaitingMemory.Part;
import io.swell.handle.queue.WaitingMemory.Size;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Measures a request with many objects or levels, such as a linked list or a tree, breadth first. Its time grows with the bytes that it
 * finds, up to a limit. What other waiting requests have brought is neither followed nor counted again.
 */
final class DeepSize {

    /** Takes some 30 ms, which is less than such a value takes to build. */
    static final int MOST_OBJECTS = 250_000;

    /** Nothing tells how much lies beyond that limit, so the request counts as this many times what was seen. */
    private static final int TIMES_THE_SEEN = 4;

    /** The objects nearest to the request are marked as counted. Other requests reach what they share with it through one of them. */
    private static final int MOST_MARKS = 32;

    /** @param times for how many objects it stands */
    private record Reached(Object value, double times) {}

    private final Queue<Reached> reached = new ArrayDeque<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> marks = new ArrayList<>();

    private DeepSize() {}

    static Size of(Object request, Predicate<Object> isCounted) {
        return new DeepSize().measure(request, isCounted);
    }

    private Size measure(Object request, Predicate<Object> isCounted) {
        double bytes = 0;
        reach(request, 1);
        for (Reached next = reached.poll(); next != null; next = reached.poll()) {
            if (isCounted.test(next.value())) {
                parts.add(new Part(next.value(), 0));
            } else {
                bytes += visit(next);
            }
        }
        long all = (long) Math.min(1e15, seen.size() < MOST_OBJECTS ? bytes : TIMES_THE_SEEN * bytes);
        if (all >= RequestSize.LARGE) {
            parts.addAll(marks);
        }
        return new Size(all, parts);
    }

    /** Returns the bytes that no part has. */
    private double visit(Reached object) {
        int before = reached.size();
        long own = ObjectLayout.visit(object.value(), (child, times) -> reach(child, object.times() * times));
        boolean isLeaf = reached.size() == before;
        if (isLeaf && object.times() == 1 && own >= RequestSize.LARGE) {
            parts.add(new Part(object.value(), own));
            return 0;
        }
        if (!isLeaf && marks.size() < MOST_MARKS) {
            marks.add(new Part(object.value(), 0));
        }
        return object.times() * (double) own;
    }

    private void reach(Object value, double times) {
        if (seen.size() < MOST_OBJECTS && seen.add(value)) {
            reached.add(new Reached(value, times));
        }
    }
}
