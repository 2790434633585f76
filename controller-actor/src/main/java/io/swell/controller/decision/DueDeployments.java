package io.swell.controller.decision;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A timer queue of the deployments that must be evaluated again even if no report arrives. Deployments that are decided in one turn
 * are mostly due again together, so each time has a linked list of them, and the few times are sorted instead of the many deployments.
 */
final class DueDeployments<T> {

    static final long NEVER = Long.MAX_VALUE;

    /** Has no empty groups. */
    private final NavigableMap<Long, Group<T>> byTime = new TreeMap<>();

    /** The place of one owner in the queue. */
    static final class Slot<T> {
        private final T owner;
        /** Null while it is never due. */
        private @Nullable Group<T> group;

        private @Nullable Slot<T> previous;
        private @Nullable Slot<T> next;

        Slot(T owner) {
            this.owner = owner;
        }
    }

    /** The slots that are due at one time, in the order in which they were scheduled. */
    private static final class Group<T> {
        private final long atMicros;
        private @Nullable Slot<T> first;
        private @Nullable Slot<T> last;

        Group(long atMicros) {
            this.atMicros = atMicros;
        }

        void add(Slot<T> slot) {
            slot.group = this;
            slot.previous = last;
            if (last == null) {
                first = slot;
            } else {
                last.next = slot;
            }
            last = slot;
        }

        void remove(Slot<T> slot) {
            if (slot.previous == null) {
                first = slot.next;
            } else {
                slot.previous.next = slot.next;
            }
            if (slot.next == null) {
                last = slot.previous;
            } else {
                slot.next.previous = slot.previous;
            }
            slot.group = null;
            slot.previous = null;
            slot.next = null;
        }
    }

    /** @param atMicros replaces the earlier time; {@link #NEVER} for none */
    void schedule(Slot<T> slot, long atMicros) {
        Group<T> before = slot.group;
        if (before != null) {
            before.remove(slot);
            if (before.first == null) {
                byTime.remove(before.atMicros);
            }
        }
        if (atMicros != NEVER) {
            byTime.computeIfAbsent(atMicros, Group::new).add(slot);
        }
    }

    /** Passes on each owner that is due, and clears its due time. */
    void takeDue(long nowMicros, Consumer<T> each) {
        for (Slot<T> slot = firstDue(nowMicros); slot != null; slot = firstDue(nowMicros)) {
            schedule(slot, NEVER);
            each.accept(slot.owner);
        }
    }

    private @Nullable Slot<T> firstDue(long nowMicros) {
        return byTime.isEmpty() || byTime.firstKey() > nowMicros
                ? null
                : byTime.firstEntry().getValue().first;
    }

    /** The next due time. */
    long nextMicros() {
        return byTime.isEmpty() ? NEVER : byTime.firstKey();
    }

    /** Number of different due times. */
    int size() {
        return byTime.size();
    }
}
