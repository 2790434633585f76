package io.swell.replica.pace;

import org.jspecify.annotations.Nullable;

/** One message at an actor, from the beginning of its turn. Its {@link ReplicaState} writes the fields, and a subclass carries out the verdicts. */
public class Visit {

    /** What ends it, apart from a failure. */
    public enum Until {
        END_OF_TURN,
        /** A reply to a classic sender. Most messages have one, whether or not they are asks. */
        POSSIBLE_REPLY,
        /** A reply to a reference that Swell has found in the message, or to an ask. There may never be one. */
        FOUND_REPLY,
        /** A reply to a reference that the program has named. */
        NAMED_REPLY,
        /** The reply to a call, which has a deadline of its own. */
        RESPONSE;

        boolean isFound() {
            return this == POSSIBLE_REPLY || this == FOUND_REPLY;
        }

        boolean isNamed() {
            return this == NAMED_REPLY || this == RESPONSE;
        }
    }

    /** The visits that hold their slots after their turns. */
    static final class Count {
        int value;
    }

    /** What it means for its request. It only moves down this list. */
    public enum Verdict {
        HOLDS_ITS_SLOT,
        /** It is no load, but its reply is still awaited. */
        SET_ASIDE,
        DONE,
        /** Its reply is missing. */
        LOST
    }

    Until until = Until.END_OF_TURN;
    Verdict verdict = Verdict.HOLDS_ITS_SLOT;

    @Nullable
    Habits habits;

    InnerQueue.@Nullable Request afterTurn;
    private @Nullable Count count;

    long begunNanos;
    long turnEndedNanos;
    long endedNanos;
    long nestedInTurnNanos;
    long inStashNanos;
    long forChildNanos;
    boolean isStashed;

    /** Whether its turn has included messages that the actor sent itself. */
    boolean hasHadOwnMessages;

    volatile boolean hasHadTurn;
    volatile boolean hasEnded;

    /** Whether a child has its work now, whether the end of that is its reply, and whether it has ended so although it is an ask. */
    boolean isAtChild;

    boolean endsAtChild;
    boolean isLeftUnanswered;
    /** Whether its reply was given up, and counts as {@link UnseenWork}. */
    boolean isGivenUp;

    boolean hasFailed;

    /** Whether it has failed by an exception, rather than by an error as its reply. */
    boolean hasThrown;

    /** What the actor has thrown while this reply was open. */
    @Nullable
    Throwable endangeredBy;

    long endangeredNanos;

    public final boolean hasHadTurn() {
        return hasHadTurn;
    }

    public final boolean hasEnded() {
        return hasEnded;
    }

    public final boolean hasFailed() {
        return hasFailed;
    }

    public final long turnEndedNanos() {
        return turnEndedNanos;
    }

    public final long inStashNanos() {
        return inStashNanos;
    }

    public final Verdict verdict() {
        return verdict;
    }

    public final @Nullable Throwable endangeredBy() {
        return endangeredBy;
    }

    final void countIn(Count holdSlots) {
        if (verdict == Verdict.HOLDS_ITS_SLOT) {
            count = holdSlots;
            holdSlots.value++;
        }
    }

    /** Returns whether that is news. */
    final boolean becomes(Verdict next) {
        boolean isNews = verdict.compareTo(next) < 0 && verdict != Verdict.DONE;
        if (isNews && count != null) {
            count.value--;
            count = null;
        }
        verdict = isNews ? next : verdict;
        return isNews;
    }
}
