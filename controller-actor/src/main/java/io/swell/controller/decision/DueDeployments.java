package io.swell.controller.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A timer queue of the deployments that must be evaluated again even if no report arrives. Deployments that are decided in one cycle
 * are mostly due again together, so each time has a list of them, and the few times are sorted instead of the many deployments.
 * A slot knows its place by numbers, since each reference that is stored in it would make the garbage collector scan it.
 */
final class DueDeployments<T> {

    static final long NEVER = Long.MAX_VALUE;

    /** Has no empty groups. */
    private final NavigableMap<Long, Group<T>> byTime = new TreeMap<>();

    /** The place of one owner in the queue. */
    static final class Slot<T> {
        private final T owner;
        private long atMicros = NEVER;
        private int index;

        Slot(T owner) {
            this.owner = owner;
        }
    }

    /** The slots that are due at one time, in the order in which they were scheduled. */
    private static final class Group<T> {
        /** Null where a slot has left. */
        private final List<@Nullable Slot<T>> slots = new ArrayList<>(1);

        private int gaps;

        void add(Slot<T> slot) {
            if (gaps > slots.size() / 2) {
                closeGaps();
            }
            slot.index = slots.size();
            slots.add(slot);
        }

        /** Returns whether it was the last one. */
        boolean remove(Slot<T> slot) {
            slots.set(slot.index, null);
            return ++gaps == slots.size();
        }

        private void closeGaps() {
            slots.removeIf(Objects::isNull);
            gaps = 0;
            for (int i = 0; i < slots.size(); i++) {
                Objects.requireNonNull(slots.get(i)).index = i;
            }
        }
    }

    /** @param atMicros replaces the earlier time; {@link #NEVER} for none */
    void schedule(Slot<T> slot, long atMicros) {
        if (slot.atMicros != NEVER
                && Objects.requireNonNull(byTime.get(slot.atMicros)).remove(slot)) {
            byTime.remove(slot.atMicros);
        }
        slot.atMicros = atMicros;
        if (atMicros != NEVER) {
            byTime.computeIfAbsent(atMicros, first -> new Group<>()).add(slot);
        }
    }

    /** Passes on each owner that is due, and clears its due time. {@code each} must not schedule other owners. */
    void takeDue(long nowMicros, Consumer<T> each) {
        while (!byTime.isEmpty() && byTime.firstKey() <= nowMicros) {
            for (Slot<T> slot : byTime.pollFirstEntry().getValue().slots) {
                if (slot != null) {
                    slot.atMicros = NEVER;
                    each.accept(slot.owner);
                }
            }
        }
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
