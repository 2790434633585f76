package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.protocol.runs.ReplicaPace;

/**
 * What a host has measured of a deployment's actor.
 *
 * @param slots the requests that keep one actor busy, since further ones only wait in it; 0 if no such limit is known
 * @param seconds for which a request keeps the whole actor busy; 0 if the handler is no actor, or has ended no request
 * @param hasWindow whether only its pace limits what handles send it, and no written number
 * @param lanes the requests that it works on at a time, without those that wait in it; 0 if no such limit is known
 */
public record ActorUse(
        Kind kind,
        int slots,
        double seconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasWindow,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int lanes) {

    /** Between hosts, the later kind counts: one may have had no chance to see a queue, and long turns may be those of a cold JVM. */
    public enum Kind {
        /** As {@link #UNKNOWN}; only in recordings. */
        ONE_SO_FAR,
        /** Its requests overlap up to an unknown number, or it has not replied yet. */
        UNKNOWN,
        /** It does its work inside its {@code receive}. */
        LONG_TURNS,
        /** It has taken requests without letting them wait for each other. */
        MANY,
        /** Requests queue behind its {@code receive}, which only its replies show. */
        INNER_QUEUE
    }

    public static final ActorUse NONE = new ActorUse(Kind.UNKNOWN, 0, 0);

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ActorUse {}

    /** Without lanes. */
    public ActorUse(Kind kind, int slots, double seconds, boolean hasWindow) {
        this(kind, slots, seconds, hasWindow, 0);
    }

    /** Of an actor with slots. */
    public ActorUse(Kind kind, int slots, double seconds) {
        this(kind, slots, seconds, false);
    }

    /** Rounded to nanoseconds. */
    public static ActorUse of(Kind kind, int slots, double nanos) {
        return new ActorUse(kind, slots, Math.max(1, Math.round(nanos)) / 1e9);
    }

    public ActorUse withLanes(int count) {
        return new ActorUse(kind, slots, seconds, hasWindow, count);
    }

    /**
     * Whether a caller's time includes a wait in mailbox or stash. No message is sent ahead of very long turns, so there all of that time,
     * with the trip, keeps the next message from the actor.
     */
    public boolean letsRequestsWait() {
        return lanes > 0 && !(kind == Kind.LONG_TURNS && seconds > ReplicaPace.MOST_AHEAD_NANOS / 1e9);
    }

    /** For which the actor works on a request, if it has lanes. */
    public double laneSeconds() {
        return lanes * seconds;
    }

    /** Whether the actor has had enough load to show how it works. */
    public boolean showsItsKind() {
        return isKnown() && kind != Kind.ONE_SO_FAR && kind != Kind.UNKNOWN;
    }

    public boolean isKnown() {
        return seconds > 0;
    }

    /**
     * Of two hosts or versions: the one that knows more, or else their mean.
     *
     * @param calls that run there, and {@code otherCalls} at the other
     */
    public ActorUse with(double calls, ActorUse other, double otherCalls) {
        ActorUse merged = merged(calls, other, otherCalls);
        return new ActorUse(merged.kind, merged.slots, merged.seconds, hasWindow || other.hasWindow, merged.lanes);
    }

    private ActorUse merged(double calls, ActorUse other, double otherCalls) {
        if (!isKnown() || !other.isKnown()) {
            return isKnown() || other.equals(NONE) ? this : other;
        }
        if (kind != other.kind || calls + otherCalls == 0) {
            return kind.compareTo(other.kind) > 0 ? this : other;
        }
        // Slow calls stay longer, so their number overstates their share.
        double mean = (calls + otherCalls) / (calls / seconds + otherCalls / other.seconds);
        return new ActorUse(kind, Math.max(slots, other.slots), mean).withLanes(Math.max(lanes, other.lanes));
    }
}
