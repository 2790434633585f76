package io.swell.replica.pace;

import org.jspecify.annotations.Nullable;

/**
 * How an actor uses its stash. It is a <i>queue</i> if messages leave it while others stay. A stash that is always emptied as a whole only
 * awaits a start or collects a batch, and more replicas would not shorten that. Guarded by the lock of its {@link ActorPace}; times are in
 * nanoseconds.
 */
final class StashPace {

    private static final int MOST_EVIDENCE = 8;
    private static final int OVERTAKING = -4;
    private static final int FIRST_CREDIT = 4;
    private static final double FEW_SILENT_ENDS = 0.1;
    /** So much work keeps a classic actor busy between two looks at its stash. */
    private static final long AHEAD_NANOS = 30_000_000;

    /** After so many messages that were not stashed, a queue gets one ahead again, in case it is none any more. */
    private static final int TRUSTED_MESSAGES = 32;

    private final Mean spacing = new Mean(64);
    private int evidence;

    /** Of the work without a reply, the share that no message of the actor's own has ended. */
    private final Mean silentEnds = new Mean(16);

    private @Nullable Habits stashedClass;

    /** The messages that last left a queue together. */
    private int step = 1;
    /** Messages that were begun at once since the last one was stashed. */
    private int sinceStashed;

    /** What a stash may hold that is not known to be a queue. */
    private int credit = FIRST_CREDIT;

    private boolean isPresumed;

    /** Whether a first message waits behind one that the actor has begun, and none has left the stash since. */
    boolean isPresumedQueue() {
        return isPresumed;
    }

    void endPresumption() {
        isPresumed = false;
    }

    boolean isQueue() {
        return evidence > 0;
    }

    /** The messages that one actor may have in its stash. */
    int limit() {
        double ahead = AHEAD_NANOS / Math.max(1, spacing.value());
        return isQueue() ? (int) Math.min(ActorPace.MOST_OPEN, step + ahead) : credit;
    }

    /** Whether a further message would probably be stashed while the actor is at work. */
    boolean isStrictQueue() {
        return isQueue() && step == 1 && sinceStashed < TRUSTED_MESSAGES;
    }

    /** @param isBehindOne whether the actor has begun a message of that class without stashing it */
    void hasStashed(@Nullable Habits ofClass, boolean isBehindOne) {
        isPresumed |= isBehindOne && evidence == 0 && credit == FIRST_CREDIT;
        sinceStashed = 0;
        stashedClass = ofClass;
    }

    /** Whether a message of that class keeps the next one in the stash for a time that matters. */
    boolean awaitsWorkFor(@Nullable Habits ofClass) {
        return ofClass == stashedClass
                && (isPresumed || (isQueue() && step == 1 && spacing.value() > ActorPace.AHEAD_NANOS));
    }

    /** Otherwise the actor often does the work within its turn, or below a supervisor that hides its messages. */
    boolean endsWorkByOwnMessage() {
        return silentEnds.value() < FEW_SILENT_ENDS;
    }

    void workHasEnded(boolean byOwnMessage) {
        silentEnds.add(byOwnMessage ? 0 : 1);
    }

    /** For work behind which no message has waited. */
    void workTook(long nanos) {
        spacing.add(withoutHang(nanos));
    }

    private double withoutHang(long nanos) {
        return (double) (spacing.samples() < 2 ? nanos : Math.min(nanos, overdueNanos() + ReplicaState.LASTING_NANOS));
    }

    /** For which a message keeps the next one in a queue; 0 without a queue. */
    double messageNanos() {
        return isQueue() ? spacing.value() : 0;
    }

    /** The time without progress after which the stash gets more. */
    long overdueNanos() {
        return isQueue()
                ? Overdue.after(step * spacing.value())
                : isPresumed ? ReplicaState.FIRST_TURN_NANOS : Habits.FIRST_REPLY_NANOS;
    }

    /**
     * So many messages have left, this long after the actor had begun the ones before them. The time in which it was stuck is no load.
     *
     * @param wereBehindOne whether it had begun a message of their class without stashing it
     */
    void left(int messages, int remaining, boolean wereBehindOne, long afterNanos) {
        double nanos = withoutHang(afterNanos);
        isPresumed = false;
        if (remaining > 0 || (evidence == 0 && messages == 1 && wereBehindOne && afterNanos > ActorPace.AHEAD_NANOS)) {
            evidence = Math.min(MOST_EVIDENCE, evidence + 1);
            step = messages;
        } else if (!isQueue()) {
            credit = (int) Math.min(ActorPace.MOST_OPEN, Math.max(credit, 4L * messages));
        } else if (messages > 1) {
            step = Math.max(step, messages + 1); // it might have taken more
        }
        if (isQueue()) {
            spacing.add(nanos / messages);
        }
    }

    /** A message was not stashed, so the work before it has taken at most this time. */
    void wasFreeAfter(long nanos) {
        sinceStashed = Math.min(TRUSTED_MESSAGES, sinceStashed + 1);
        if (isQueue() && nanos < spacing.value()) {
            spacing.add((double) nanos);
        }
    }

    /** A message has passed others of its class, as in a stash that has one line for each key. */
    void wasOvertaken() {
        isPresumed = false;
        evidence = Math.max(OVERTAKING * MOST_EVIDENCE, evidence + OVERTAKING);
    }
}
