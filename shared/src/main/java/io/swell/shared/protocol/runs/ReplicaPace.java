package io.swell.shared.protocol.runs;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.protocol.hosts.ServingState;

/**
 * How one replica takes messages and calls. Handles size their windows and runs by it.
 *
 * @param turnNanos for which a message usually keeps its actor busy; 0 if that is not known yet
 * @param lanes the messages that may be open beside those that wait for their turn: 1, unless the actor replies later. With 0, which stands
 *     for an unknown pace, there are neither a window nor runs, and the slots in the routes apply
 * @param replies whether its actor has lately replied, which shows that quick turns do their work
 * @param stuckInStash whether it is stuck only because its stash does not move. Its actor still receives, and a message may free it. A
 *     receipt between nodes lacks this
 * @param cap the most messages that may be open, by a written {@code max-ongoing-requests}; 0 for no limit
 * @param occupied whether a further message may have to wait long for its open work
 *
 * @param throwing whether it is suspect because its actor throws at each message
 */
public record ReplicaPace(
        ServingState state,
        long turnNanos,
        int lanes,
        boolean replies,
        @JsonInclude(Include.NON_DEFAULT) boolean stuckInStash,
        @JsonInclude(Include.NON_DEFAULT) int cap,
        @JsonInclude(Include.NON_DEFAULT) boolean occupied,
        Work work,
        @JsonInclude(Include.NON_DEFAULT) boolean throwing) {

    /** How much Swell knows of an actor's work. All but the first kind get a pool of a written {@code max-replicas}. */
    public enum Work {
        /** Its turns or its replies show when it is free. */
        SEEN,
        /** Only its stash or its children do. */
        GUESSED,
        /** Nothing does, so it gets an even share of the messages. */
        UNSEEN
    }

    /** A replica refuses a message that would wait longer in its actor's mailbox. */
    public static final long MOST_AHEAD_NANOS = 125_000_000;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ReplicaPace {}

    /** Of an actor that is not stuck in its stash. */
    public ReplicaPace(ServingState state, long turnNanos, int lanes, boolean replies) {
        this(state, turnNanos, lanes, replies, false, 0, false, Work.SEEN, false);
    }

    public ReplicaPace withState(ServingState other) {
        return new ReplicaPace(other, turnNanos, lanes, replies, stuckInStash, cap, occupied, work, throwing);
    }
}
