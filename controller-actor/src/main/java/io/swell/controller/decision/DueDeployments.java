package io.swell.controller.decision;

import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A queue of times at which deployments are due though nothing happens. If a deployment becomes due later, its entry
 * stays and is corrected when its time comes: a deployment that is decided a thousand times before it is due is moved
 * once. If it becomes due earlier, it gets a new entry, and the outdated one is removed with others, once there are as many
 * as valid ones.
 */
final class DueDeployments<T> {

    static final long NEVER = Long.MAX_VALUE;

    /** Below this size, outdated entries are not worth removing. */
    private static final int SMALL = 64;

    private final PriorityQueue<Entry<T>> queue = new PriorityQueue<>();
    private int mostEntries = SMALL;

    /** The due time of one owner. */
    static final class Slot<T> {
        private final T owner;
        private long dueMicros = NEVER;
        /** Its valid entry in the queue, never later than {@code dueMicros}; null if it has none. */
        private @Nullable Entry<T> queued;

        Slot(T owner) {
            this.owner = owner;
        }
    }

    private static final class Entry<T> implements Comparable<Entry<T>> {
        private final long atMicros;
        private final Slot<T> slot;

        Entry(Slot<T> slot) {
            this.atMicros = slot.dueMicros;
            this.slot = slot;
        }

        boolean isOutdated() {
            return this != slot.queued;
        }

        @Override
        public int compareTo(Entry<T> other) {
            return Long.compare(atMicros, other.atMicros);
        }
    }

    /** @param atMicros replaces the earlier time; {@link #NEVER} for none */
    void schedule(Slot<T> slot, long atMicros) {
        slot.dueMicros = atMicros;
        if (slot.queued == null || atMicros < slot.queued.atMicros) {
            enqueue(slot);
        }
    }

    /** Passes on each owner that is due, and clears its due time. */
    void takeDue(long nowMicros, Consumer<T> each) {
        while (!queue.isEmpty() && queue.element().atMicros <= nowMicros) {
            Entry<T> next = queue.remove();
            Slot<T> slot = next.slot;
            boolean isDue = slot.dueMicros <= nowMicros;
            if (isDue) {
                slot.dueMicros = NEVER;
            }
            requeue(next);
            if (isDue) {
                each.accept(slot.owner);
            }
        }
    }

    /** The next due time. */
    long nextMicros() {
        Entry<T> next = queue.peek();
        while (next != null && next.atMicros != next.slot.dueMicros) {
            requeue(queue.remove());
            next = queue.peek();
        }
        return next == null ? NEVER : next.atMicros;
    }

    /** Number of entries, outdated ones included. */
    int size() {
        return queue.size();
    }

    /** After an entry was removed: adds another one if the owner has a later due time. */
    private void requeue(Entry<T> removed) {
        if (!removed.isOutdated()) {
            removed.slot.queued = null;
            enqueue(removed.slot);
        }
    }

    private void enqueue(Slot<T> slot) {
        if (slot.dueMicros != NEVER) {
            slot.queued = new Entry<>(slot);
            queue.add(slot.queued);
            if (queue.size() > mostEntries) {
                queue.removeIf(Entry::isOutdated);
                mostEntries = Math.max(SMALL, 2 * queue.size());
            }
        }
    }
}
