package io.swell.replica.inspection;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.StashBuffer;
import java.util.List;

/** Tells after each of a typed actor's turns what has entered and left its stashes. The actor's thread only. */
public final class StashWatch {

    private static final int FIRST_TURNS = 16;

    private List<StashBuffer<?>> buffers = List.of();
    /** Since the latest setup. Searches become rare, unless the actor makes a new stash for each of its states. */
    private long turns;

    private boolean replacesBuffers;
    private int size;
    private boolean hasStashed;

    /** The actor may be set up again, with other stashes. */
    public void reset() {
        turns = 0;
    }

    /** Returns how many messages have left since the last look. */
    public int look(Behavior<?> behavior, Object context, boolean wasRequest) {
        int before = size;
        size = sizeOfBuffers(behavior, context);
        hasStashed = wasRequest && size > before;
        return Math.max(0, before + (hasStashed ? 1 : 0) - size);
    }

    private int sizeOfBuffers(Behavior<?> behavior, Object context) {
        if (replacesBuffers || turns < FIRST_TURNS || Long.bitCount(turns) == 1) {
            List<StashBuffer<?>> found = Stashes.ofTyped(behavior, context);
            replacesBuffers |= turns > 0 && !buffers.isEmpty() && !found.isEmpty() && !buffers.containsAll(found);
            buffers = found.isEmpty() && turns > 0 ? buffers : found;
        }
        turns++;
        int messages = 0;
        for (int i = 0; i < buffers.size(); i++) {
            messages += buffers.get(i).size();
        }
        return messages;
    }

    /** Whether the request of the latest turn is in a stash. */
    public boolean hasStashed() {
        return hasStashed;
    }
}
