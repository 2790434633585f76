package io.swell.replica.pace;

import org.jspecify.annotations.Nullable;

/**
 * Follows the requests of one replica through its actor, and says how many more the actor may get. Further ones are refused, and so wait
 * at their handles, where any replica can take them. Thread-safe; times are in nanoseconds.
 */
public final class ActorGauge {

    /** An actor that has replied, and then stays in its turn for so long, may hang. Only a request that waits for it shows that. */
    private static final long HANGING_NANOS = 1_000_000_000;

    private static final int TIMES_THE_USUAL_TURN = 4;

    /**
     * One request at the actor. Its methods take the time for which its nested calls have waited so far. That is left out of the actor's
     * pace, or the queue of another deployment would look like one in this actor.
     */
    public final class Visit {
        private final long deliveredNanos;
        private long begunNanos;
        private long waitedNanos;
        private long endedNanos;
        private long nestedInTurnNanos;
        private boolean hasBegun;
        private boolean hasHadTurn;
        private boolean hasEnded;
        private InnerQueue.@Nullable Request afterTurn;

        private Visit(long deliveredNanos) {
            this.deliveredNanos = deliveredNanos;
        }

        public void turnBegins(long nowNanos) {
            synchronized (ActorGauge.this) {
                hasBegun = true;
                begunNanos = nowNanos;
                waitedNanos = nowNanos - deliveredNanos;
            }
        }

        public void turnEnds(long nestedNanos, long nowNanos) {
            boolean wasAwaited;
            synchronized (ActorGauge.this) {
                hasHadTurn = true;
                pending--;
                unanswered -= hasEnded ? 0 : 1;
                progressNanos = nowNanos;
                long afterReply = hasEnded ? Math.max(0, Math.min(nowNanos - begunNanos, nowNanos - endedNanos)) : 0;
                afterRepliesNanos += afterReply;
                nestedInTurnNanos = nestedNanos;
                pace.turnTook(Math.max(0, nowNanos - begunNanos - nestedNanos), hasEnded, afterReply);
                afterTurn = hasEnded ? null : pace.leftOpen(line, nowNanos);
                wasAwaited = wasFull;
                wasFull = false;
            }
            if (wasAwaited) {
                whenRoom.run();
            }
        }

        /**
         * The request is over. Returns how long it has waited: for its turn, and in a queue behind that.
         *
         * @param isReply false if the actor has thrown, or has forgotten it
         */
        public long ends(boolean isReply, long nestedNanos, long nowNanos) {
            synchronized (ActorGauge.this) {
                if (hasEnded) {
                    return 0;
                }
                hasEnded = true;
                endedNanos = nowNanos;
                unanswered -= hasHadTurn ? 0 : 1;
                progressNanos = hasBegun && !hasHadTurn ? nowNanos : progressNanos;
                if (afterTurn != null && isReply) {
                    longestReplyNanos = Math.max(longestReplyNanos, nowNanos - begunNanos);
                    return waitedNanos + pace.replied(afterTurn, nestedNanos - nestedInTurnNanos, nowNanos);
                } else if (afterTurn != null) {
                    pace.lost(afterTurn);
                }
                return hasBegun ? waitedNanos : nowNanos - deliveredNanos;
            }
        }
    }

    private final ActorPace pace;
    private final InnerQueue.Line line = new InnerQueue.Line();
    private volatile Runnable whenRoom = () -> {};

    /** Requests whose turn has not ended. */
    private int pending;
    /** Of those. */
    private int unanswered;
    /** Since when none of them has ended its turn, or was answered in it. */
    private long progressNanos;

    private long afterRepliesNanos;
    private long longestReplyNanos;
    private boolean wasFull;

    public ActorGauge(ActorPace pace) {
        this.pace = pace;
    }

    /** The action runs on the actor's thread, at the end of the first turn after {@link #room} has found none. */
    public void whenRoom(Runnable action) {
        whenRoom = action;
    }

    /** A request's message is put into the actor's mailbox. */
    public synchronized Visit deliver(long nowNanos) {
        progressNanos = pending == 0 ? nowNanos : progressNanos;
        pending++;
        unanswered++;
        return new Visit(nowNanos);
    }

    /** The requests that the actor may get now. An actor without any always takes one, however busy its own messages keep it. */
    public synchronized int room(long nowNanos) {
        long stuckNanos = pending == 0 ? 0 : nowNanos - progressNanos;
        int room = pace.mailboxDepth() - (pace.worksAfterReplies() ? pending : unanswered);
        if (room > 0 && stuckNanos <= ActorPace.AHEAD_NANOS) {
            return room;
        }
        wasFull = true;
        boolean mayHang =
                unanswered == 0 && stuckNanos > Math.max(HANGING_NANOS, TIMES_THE_USUAL_TURN * pace.turnNanos());
        return mayHang ? 1 : 0;
    }

    /** Whether a handle that uses all these slots would have most of its requests refused, after each turn. */
    public boolean takesFarFewerThan(int slots) {
        return slots > 5L * pace.mailboxDepth() && pace.hasEvenTurns();
    }

    /** The time for which turns have gone on after their replies, since the last call. */
    public synchronized double takeSecondsAfterReplies() {
        double seconds = afterRepliesNanos / 1e9;
        afterRepliesNanos = 0;
        return seconds;
    }

    /** The longest time after which the actor has replied outside of a request's turn. */
    public synchronized long longestReplyNanos() {
        return longestReplyNanos;
    }
}
