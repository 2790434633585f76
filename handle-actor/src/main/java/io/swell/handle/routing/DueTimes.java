package io.swell.handle.routing;

import java.util.ArrayList;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Attempts in order of their due time: a binary heap from which any attempt can be removed in O(log n). With equal
 * timeouts, the common case, attempts are added in O(1).
 */
final class DueTimes {

    private final ArrayList<Attempt> heap = new ArrayList<>(0);

    void add(Attempt attempt) {
        if (attempt.duePlace >= 0) {
            throw new IllegalStateException("this attempt has a due time already");
        }
        heap.add(attempt);
        put(attempt, heap.size() - 1);
        rise(attempt);
    }

    void remove(Attempt attempt) {
        int place = attempt.duePlace;
        if (place < 0 || heap.get(place) != attempt) {
            throw new IllegalStateException("this attempt has no due time here");
        }
        Attempt last = heap.remove(heap.size() - 1);
        attempt.duePlace = -1;
        if (last != attempt) {
            put(last, place);
            rise(last);
            sink(last);
        }
    }

    /** The attempt that is due first; null if none is due. */
    @Nullable
    Attempt firstDue(long nowNanos) {
        return heap.isEmpty() || heap.get(0).dueNanos - nowNanos > 0 ? null : heap.get(0);
    }

    OptionalLong next() {
        return heap.isEmpty() ? OptionalLong.empty() : OptionalLong.of(heap.get(0).dueNanos);
    }

    /** Releases memory after many attempts have ended. */
    void trim() {
        heap.trimToSize();
    }

    private void rise(Attempt attempt) {
        while (attempt.duePlace > 0) {
            Attempt parent = heap.get((attempt.duePlace - 1) / 2);
            if (!isBefore(attempt, parent)) {
                return;
            }
            swap(attempt, parent);
        }
    }

    private void sink(Attempt attempt) {
        while (2 * attempt.duePlace + 1 < heap.size()) {
            Attempt child = earlierChild(attempt.duePlace);
            if (!isBefore(child, attempt)) {
                return;
            }
            swap(child, attempt);
        }
    }

    private Attempt earlierChild(int place) {
        Attempt left = heap.get(2 * place + 1);
        if (2 * place + 2 == heap.size()) {
            return left;
        }
        Attempt right = heap.get(2 * place + 2);
        return isBefore(right, left) ? right : left;
    }

    private void swap(Attempt one, Attempt other) {
        int place = one.duePlace;
        put(one, other.duePlace);
        put(other, place);
    }

    private void put(Attempt attempt, int place) {
        heap.set(place, attempt);
        attempt.duePlace = place;
    }

    private static boolean isBefore(Attempt one, Attempt other) {
        return one.dueNanos - other.dueNanos < 0;
    }
}
