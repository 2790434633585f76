package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.OptionalLong;

/**
 * Keeps a broadcast, or a message with a hash key, from the actors until the routes say that the controller {@linkplain BroadcastHold holds} them. If that takes too long,
 * the running actors get it. Their hosts report that, so the controller then holds those.
 */
final class BroadcastGate {

    /** Covers some lost reports, and a usual change of the controller. */
    static final long ANSWER_NANOS = 10_000_000_000L;

    /** Longer than the controller waits for starts, so it only counts if the controller is lost meanwhile. */
    static final long START_NANOS = 60_000_000_000L;

    /** It stays after a wait in vain, so that further broadcasts do not wait too. */
    private OptionalLong closedSince = OptionalLong.empty();

    private boolean isOpenForGood;

    /** To be asked while a broadcast is the next message. Its time runs only while there is an actor that could take it. */
    boolean isClosed(RunningReplicas running, long now) {
        BroadcastHold hold = running.limits().hold();
        if (isOpenForGood || running.limits().routing().statelessBroadcasts()) {
            return false;
        }
        if (hold == BroadcastHold.HELD || running.isEmpty()) {
            closedSince = OptionalLong.empty();
            return hold != BroadcastHold.HELD;
        }
        closedSince = OptionalLong.of(closedSince.orElse(now));
        return now - closedSince.getAsLong() < (hold == BroadcastHold.STARTING ? START_NANOS : ANSWER_NANOS);
    }

    /** For a node that stops, which has no time to wait. */
    void openForGood() {
        isOpenForGood = true;
    }
}
