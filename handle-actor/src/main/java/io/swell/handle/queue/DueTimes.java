package io.swell.handle.queue;

import io.swell.handle.queue.Attempt.Due;
import java.util.ArrayList;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Attempts in order of their due time: a binary heap from which any attempt can be removed in O(log n). With equal
 * timeouts, the common case, attempts are added in O(1).
 */
public final class DueTimes {

    /** An attempt's due time, and its place in the heap. */
    public static final class Entry {
        private Due due = Due.DEADLINE;
        private long nanos;
        private int place = -1;

        boolean isSet() {
            return place >= 0;
        }

        /** What happens at the due time. */
        public Due due() {
            return due;
        }
    }

    private final ArrayList<Attempt> heap = new ArrayList<>(0);

    /** Gives the attempt a due time, in place of the one that it has. */
    void set(Attempt attempt, Due due, long atNanos) {
        if (attempt.dueEntry.place >= 0) {
            remove(attempt);
        }
        attempt.dueEntry.due = due;
        attempt.dueEntry.nanos = atNanos;
        heap.add(attempt);
        put(attempt, heap.size() - 1);
        rise(attempt);
    }

    void remove(Attempt attempt) {
        int place = attempt.dueEntry.place;
        if (place < 0 || heap.get(place) != attempt) {
            throw new IllegalStateException("this attempt has no due time here");
        }
        Attempt last = heap.remove(heap.size() - 1);
        attempt.dueEntry.place = -1;
        if (last != attempt) {
            put(last, place);
            rise(last);
            sink(last);
        }
    }

    /** The attempt that is due first; null if none is due. */
    @Nullable
    Attempt firstDue(long nowNanos) {
        return heap.isEmpty() || heap.getFirst().dueEntry.nanos - nowNanos > 0 ? null : heap.getFirst();
    }

    OptionalLong next() {
        return heap.isEmpty() ? OptionalLong.empty() : OptionalLong.of(heap.getFirst().dueEntry.nanos);
    }

    /** Releases memory after many attempts have ended. */
    void trim() {
        heap.trimToSize();
    }

    private void rise(Attempt attempt) {
        while (attempt.dueEntry.place > 0) {
            Attempt parent = heap.get((attempt.dueEntry.place - 1) / 2);
            if (!isBefore(attempt, parent)) {
                return;
            }
            swap(attempt, parent);
        }
    }

    private void sink(Attempt attempt) {
        while (2 * attempt.dueEntry.place + 1 < heap.size()) {
            Attempt child = earlierChild(attempt.dueEntry.place);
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
        int place = one.dueEntry.place;
        put(one, other.dueEntry.place);
        put(other, place);
    }

    private void put(Attempt attempt, int place) {
        heap.set(place, attempt);
        attempt.dueEntry.place = place;
    }

    private static boolean isBefore(Attempt one, Attempt other) {
        return one.dueEntry.nanos - other.dueEntry.nanos < 0;
    }
}
