package io.swell.replica.pace;

/** What an actor usually does with one class of message. Guarded by the lock of its {@link ActorPace}; times are in nanoseconds. */
final class Habits {

    /** For so long a first reply is awaited, unless its message occupies the actor. Messages without replies are held up only once. */
    static final long FIRST_REPLY_NANOS = 1_000_000_000;

    /** A turn has collapsed if it is this many times quicker than usual. */
    private static final int COLLAPSE = 20;

    /** If no replica of the node has had a usual turn for so long, the work has changed. */
    private static final long COMPARABLE_NANOS = 5_000_000_000L;

    private static final double FEW_MISSING = 0.2;

    final long firstNanos;
    final Streak.Odds failures = new Streak.Odds(0, 20);
    final Streak.Odds exceptions = new Streak.Odds(0, 20);
    final Streak.Odds quickTurns = new Streak.Odds(0.5, 2);

    /** Of the replies that were open after their turns. */
    final Streak.Odds missing = new Streak.Odds(0.5, 1);

    /** From the end of a turn. */
    final Mean laterReply = new Mean(16);

    long quickestReplyNanos = Long.MAX_VALUE;

    private final Mean turn = new Mean(64);
    private long usualTurnNanos;

    Habits(long nowNanos) {
        this.firstNanos = nowNanos;
    }

    boolean hasRepliedLater() {
        return laterReply.samples() > 0;
    }

    boolean oftenLacksReplies() {
        return hasRepliedLater() && missing.share() >= FEW_MISSING;
    }

    /** Whether that has been seen, and is not only the guess with which {@link #missing} begins. Giving up a reply needs this. */
    boolean isKnownToLackReplies() {
        return oftenLacksReplies() && missing.hasSeenBad();
    }

    boolean usuallyRepliesLater() {
        return hasRepliedLater() && missing.share() < FEW_MISSING;
    }

    /** Whether a quick turn would stand out. */
    boolean hasSlowTurns(long nowNanos) {
        return turn.value() >= 2 * ActorPace.SLOW_NANOS && nowNanos - usualTurnNanos < COMPARABLE_NANOS;
    }

    /** Includes all turns under a millisecond, or one pause would make the next ones look unusual. */
    boolean isQuick(long turnNanos) {
        return turnNanos < Math.max(ActorPace.SLOW_NANOS, turn.value() / COLLAPSE);
    }

    void turnTook(long nanos, long nowNanos) {
        usualTurnNanos = isQuick(nanos) ? usualTurnNanos : nowNanos;
        turn.add((double) nanos);
    }
}
