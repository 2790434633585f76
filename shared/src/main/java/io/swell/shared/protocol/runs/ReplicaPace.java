package io.swell.shared.protocol.runs;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.protocol.hosts.ServingState;

/**
 * How one replica takes the messages of routers, which size their windows and runs by it.
 *
 * @param turnNanos for which a message usually keeps its actor busy; 0 if that is not known yet
 * @param lanes the messages that may be open beside those that wait for their turn: 1, unless the actor replies later. With 0 there are
 *     neither a window nor runs, and the slots in the routes apply
 * @param replies whether its actor has lately replied, which shows that quick turns do their work
 */
public record ReplicaPace(ServingState state, long turnNanos, int lanes, boolean replies) {

    /** A replica refuses a message that would wait longer in its actor's mailbox. */
    public static final long MOST_AHEAD_NANOS = 125_000_000;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public ReplicaPace {}
}
