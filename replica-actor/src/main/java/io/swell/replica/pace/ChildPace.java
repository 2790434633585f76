package io.swell.replica.pace;

import org.jspecify.annotations.Nullable;

/**
 * How an actor uses its children. If they do the work of its messages, it takes one message for each child, since a further one would wait
 * in a child's mailbox, where no other actor can take it. Guarded by the lock of its {@link ActorPace}; times are in nanoseconds.
 */
final class ChildPace {

    private static final int SAMPLES = 16;

    private final Mean turn = new Mean(SAMPLES);

    /** Of the messages that were open after their turns. */
    private final Mean share = new Mean(SAMPLES);

    private @Nullable Habits work;
    private int children;

    /** @param count 0 if the actor spawns children as it needs them */
    void setChildren(int count) {
        children = count;
    }

    void outlastedTurn(boolean isAtChild) {
        share.add(isAtChild ? 1 : 0);
    }

    /** What the children usually do with a message of any class. */
    Habits work(long nowNanos) {
        work = work == null ? new Habits(nowNanos) : work;
        return work;
    }

    /** A hang counts as no more than an overdue turn. */
    void took(long nanos, long nowNanos) {
        work(nowNanos).turnTook(nanos, nowNanos);
        turn.add((double) (turn.samples() < 2 ? nanos : Math.min(nanos, Overdue.after(turn.value()))));
    }

    /** The messages that may be at children; 0 for any number, as for a child that only passes them on. */
    int lanes() {
        return share.value() > 0.5 && (turn.samples() == 0 || turn.value() >= ActorPace.SLOW_NANOS) ? children : 0;
    }

    /** For which such a message takes up all lanes; 0 without lanes, or before the first one is done. */
    double messageNanos() {
        return lanes() == 0 ? 0 : share.value() * turn.value() / lanes();
    }
}
