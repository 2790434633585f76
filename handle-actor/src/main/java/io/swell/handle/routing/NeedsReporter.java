package io.swell.handle.routing;

import io.swell.shared.load.RouterNeeds;

/** Has the {@link RouterNeeds} of a handle reported: at once when they arise, and then every second. */
final class NeedsReporter {

    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final OngoingRequests ongoing;
    private final Backlog backlog;
    private boolean hadBroadcast;
    private long reportedNanos;

    NeedsReporter(OngoingRequests ongoing, Backlog backlog) {
        this.ongoing = ongoing;
        this.backlog = backlog;
    }

    /** To be called after each event. */
    void reportIfDue(long now) {
        boolean hasBroadcast =
                backlog.hasBroadcast() && !ongoing.replicas().limits().routing().statelessBroadcasts();
        boolean isDue = now - reportedNanos >= INTERVAL_NANOS;
        if (hasBroadcast && (isDue || !hadBroadcast)) {
            hadBroadcast = true;
            reportedNanos = now;
            ongoing.listener.needs(new RouterNeeds(ongoing.deployment, true));
        }
    }
}
