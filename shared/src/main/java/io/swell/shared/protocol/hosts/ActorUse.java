package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What a host has measured of a deployment's actor.
 *
 * @param slots the requests that keep one actor busy, since further ones only wait in it; 0 if no such limit is known
 * @param seconds for which a request keeps the whole actor busy; 0 if the handler is no actor, or has had no request
 * @param inferred whether the limit is that of a queue behind the actor's {@code receive}, which only its replies show
 */
public record ActorUse(int slots, double seconds, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean inferred) {

    public static final ActorUse NONE = new ActorUse(0, 0, false);

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ActorUse {}

    public static ActorUse of(int slots, double nanos, boolean inferred) {
        return new ActorUse(slots, Math.max(1, Math.round(nanos / 1e3)) / 1e6, inferred);
    }

    public boolean isKnown() {
        return seconds > 0;
    }

    /** Of two hosts or versions. One that has found no limit may have had no chance to. */
    public ActorUse with(ActorUse other) {
        if ((slots > 0) != (other.slots > 0)) {
            return slots > 0 ? this : other;
        }
        return new ActorUse(Math.max(slots, other.slots), Math.max(seconds, other.seconds), inferred || other.inferred);
    }
}
