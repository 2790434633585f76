package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;

/**
 * What a host has measured of a deployment's actor.
 *
 * @param slots the requests that keep one actor busy, since further ones only wait in it; 0 if no such limit is known
 * @param seconds for which a request keeps the whole actor busy; 0 if the handler is no actor, or has had no request
 * @param inferred whether the limit is that of a queue behind the actor's {@code receive}, which only its replies show
 * @param many whether it has no limit, and was seen to take requests without letting them wait for each other
 */
public record ActorUse(
        int slots,
        double seconds,
        @JsonInclude(Include.NON_DEFAULT) boolean inferred,
        @JsonInclude(Include.NON_DEFAULT) boolean many) {

    public static final ActorUse NONE = new ActorUse(0, 0, false, false);

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ActorUse {}

    /** Of an actor that does its work inside its {@code receive}. */
    public static ActorUse byTurns(int slots, double seconds) {
        return new ActorUse(slots, rounded(seconds), false, false);
    }

    public static ActorUse byInnerQueue(int slots, double seconds) {
        return new ActorUse(slots, rounded(seconds), true, false);
    }

    public static ActorUse withoutLimit(double seconds, boolean many) {
        return new ActorUse(0, rounded(seconds), false, many);
    }

    private static double rounded(double seconds) {
        return Math.max(1, Math.round(seconds * 1e6)) / 1e6;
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
        if (rank() != other.rank() || !isKnown()) {
            return rank() > other.rank() ? this : other;
        }
        // Slow calls stay longer, so their number overstates their share.
        double mean = calls + otherCalls > 0
                ? (calls + otherCalls) / (calls / seconds + otherCalls / other.seconds)
                : seconds;
        return new ActorUse(Math.max(slots, other.slots), mean, inferred, many);
    }

    /** A host may have had no chance to see a queue. And long turns beside short ones are those of a cold JVM. */
    private int rank() {
        return inferred ? 4 : many ? 3 : slots > 0 ? 2 : isKnown() ? 1 : 0;
    }
}
