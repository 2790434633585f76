package io.swell.handle.routing;

import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.RouterNeeds.Staying;
import org.jspecify.annotations.Nullable;

/** Has the {@link RouterNeeds} of a handle reported: at once when they arise or grow, and then every second. */
final class NeedsReporter {

    private static final long INTERVAL_NANOS = 1_000_000_000;

    /** The controller compares the staying messages with all that wait, so their number must keep up with a burst. */
    private static final double GROWTH = 1.25;

    /** Messages that have waited so long are worth an actor of another node. */
    static final long OVERDUE_NANOS = 1_000_000_000;

    private final OngoingRequests ongoing;
    private final Backlog backlog;
    private @Nullable RouterNeeds reported;
    private long reportedNanos;
    private long reportedStays;

    NeedsReporter(OngoingRequests ongoing, Backlog backlog) {
        this.ongoing = ongoing;
        this.backlog = backlog;
    }

    /** To be called after each event. */
    void reportIfDue(long now) {
        StayingMessages staying = backlog.staying;
        boolean hasBroadcast =
                backlog.hasBroadcast() && !ongoing.replicas().limits().routing().statelessBroadcasts();
        int queued = backlog.stayingQueued(now);
        boolean hasStaying = queued > 0 || staying.found() != reportedStays;
        if (!hasBroadcast && !hasStaying) {
            return;
        }

        RouterNeeds last = reported;
        if (last == null
                || now - reportedNanos >= INTERVAL_NANOS
                || (hasBroadcast && !last.hasBroadcast())
                || (staying.lackActor() && last.staying() != Staying.WITHOUT_ACTOR)
                || queued > GROWTH * last.stayingQueued()) {
            reported = new RouterNeeds(
                    ongoing.deployment, hasBroadcast, hasStaying ? state(queued, now) : Staying.NONE, queued);
            reportedNanos = now;
            reportedStays = staying.found();
            ongoing.listener.needs(reported);
        }
    }

    private Staying state(int queued, long now) {
        if (backlog.staying.lackActor()) {
            return Staying.WITHOUT_ACTOR;
        }
        long waitNanos = Math.max(backlog.order.longestStayNanos(now), ongoing.longestWaitNanos(now));
        return queued > 0 && waitNanos >= OVERDUE_NANOS ? Staying.OVERDUE : Staying.SERVED;
    }
}
