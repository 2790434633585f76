package io.swell.handle.routing;

import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides whether {@link StayingMessages} go on waiting for a first actor in this process. */
final class LocalActorWait {

    /** Covers a change of the controller and a slow start. Nothing tells a handle that its node has no room. */
    static final long LONGEST_NANOS = 60_000_000_000L;

    private OptionalLong since = OptionalLong.empty();
    private long latestNanos;
    private boolean hasHadActor;
    private boolean isNodeStopping;

    /** A message has found no actor. After a wait in vain it fails at once, or 10,000 of them would hold up all other messages. */
    void missed(long now) {
        if (since.isEmpty() || now - latestNanos > 2 * LONGEST_NANOS) {
            since = OptionalLong.of(now);
        }
        latestNanos = now;
    }

    void found() {
        hasHadActor = true;
        since = OptionalLong.empty();
    }

    void nodeStops() {
        isNodeStopping = true;
    }

    /** Why no actor will come, in words; empty while one may. An actor that has died is replaced even during a hold. */
    Optional<String> whyInVain(boolean mayRunActor, BroadcastHold hold, long now) {
        if (!mayRunActor) {
            return Optional.of("this node has not registered the actor, or lacks the role replica");
        } else if (isNodeStopping) {
            return Optional.of("this node stops, and has no actor");
        } else if (hold == BroadcastHold.HELD && !hasHadActor) {
            return Optional.of(
                    "this node has no actor, and gets none after a broadcast unless stateless-broadcasts is set");
        }
        return now - since.orElse(now) < LONGEST_NANOS
                ? Optional.empty()
                : Optional.of(
                        "no actor has started on this node for a minute; it may lack room, or other such nodes have all of max-replicas");
    }
}
