package io.swell.handle.queue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of each key. The oldest open message of a key <i>holds</i> it, and the others wait here. They are no load, since no further
 * actor could begin them.
 */
public final class KeyLines {

    /** Maps that have held more are released when they are empty. */
    private static final int TRIMMED_ABOVE = 1_024;

    private Map<Long, RoutedMessage> holders = new HashMap<>();
    private Map<Long, Deque<RoutedMessage>> lines = new HashMap<>();
    private SequencedSet<RoutedMessage> waiting = new LinkedHashSet<>();
    private boolean hasGrown;

    /** Returns whether the message holds its key now. If not, it waits. */
    public boolean acquire(RoutedMessage message) {
        hasGrown |= holders.size() + waiting.size() > TRIMMED_ABOVE;
        if (holders.putIfAbsent(message.key(), message) == null) {
            return true;
        }
        lines.computeIfAbsent(message.key(), _ -> new ArrayDeque<>(2)).add(message);
        waiting.add(message);
        return false;
    }

    /** Returns the message that holds the key in place of this one; null if none waits, or if this one has not held it. */
    public @Nullable RoutedMessage release(RoutedMessage message) {
        if (!holders.remove(message.key(), message)) {
            return null;
        }
        Deque<RoutedMessage> line = lines.get(message.key());
        if (line != null) {
            RoutedMessage next = line.getFirst();
            remove(next);
            holders.put(next.key(), next);
            return next;
        }
        if (hasGrown && holders.isEmpty()) {
            holders = new HashMap<>();
            lines = new HashMap<>();
            waiting = new LinkedHashSet<>();
            hasGrown = false;
        }
        return null;
    }

    /** For a message that waits here. The first and the last of a key take constant time. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public void remove(RoutedMessage message) {
        waiting.remove(message);
        lines.computeIfPresent(message.key(), (_, line) -> {
            var _ = line.getLast() == message ? line.removeLastOccurrence(message) : line.remove(message);
            return line.isEmpty() ? null : line;
        });
    }

    /** The oldest first. It must not be changed. */
    public SequencedSet<RoutedMessage> waiting() {
        return waiting;
    }
}
