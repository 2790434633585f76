package io.swell.handle.routing;

import io.swell.handle.choice.EvenShares;
import io.swell.handle.choice.RunningReplicas;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.RouterNeeds.Demand;
import io.swell.shared.load.RouterNeeds.Staying;
import io.swell.shared.load.RouterNeeds.Unseen;
import org.jspecify.annotations.Nullable;

/** Has the {@link RouterNeeds} of a handle reported: at once when they arise or grow, and then every second or, if nothing waits for them, less often. */
final class NeedsReporter {

    private static final long INTERVAL_NANOS = 1_000_000_000;

    /** The controller compares the staying messages with all that wait, so their number must keep up with a burst. */
    private static final double GROWTH = 1.25;

    /** Messages that have waited so long are worth an actor of another node. */
    static final long OVERDUE_NANOS = 1_000_000_000;

    /** Thousands of deployments may have unseen work all the time. The controller keeps their pools for several times as long. */
    private static final long UNSEEN_INTERVAL_NANOS = 5_000_000_000L;

    private final OngoingRequests ongoing;
    private final MessageBacklog backlog;
    private @Nullable RouterNeeds reported;
    private long reportedNanos;
    private long reportedStays;
    private long reportedNumber;
    private boolean hasSaturatedStream;

    NeedsReporter(OngoingRequests ongoing, MessageBacklog backlog) {
        this.ongoing = ongoing;
        this.backlog = backlog;
    }

    /** See {@link StreamLoad}. It holds for the next report. */
    void streamIsSaturated() {
        hasSaturatedStream = true;
    }

    /** To be called after each event. */
    void reportIfDue(long now) {
        StayingMessages staying = backlog.staying;
        boolean hasBroadcast =
                backlog.needsHold() && !ongoing.replicas().limits().routing().statelessBroadcasts();
        int queued = backlog.stayingQueued(now);
        boolean hasStaying = queued > 0 || staying.found() != reportedStays;
        Unseen unseen = unseen();
        Demand demand = hasSaturatedStream
                ? Demand.SATURATED
                : backlog.behindKeys() > 0 && !ongoing.hasWaiting() ? Demand.BOUND_BY_KEYS : Demand.AS_COUNTED;
        if (!hasBroadcast && !hasStaying && demand == Demand.AS_COUNTED && unseen == Unseen.NONE) {
            return;
        }
        boolean isPressing = hasBroadcast || hasStaying || demand != Demand.AS_COUNTED || unseen == Unseen.WITHOUT_POOL;

        RouterNeeds last = reported;
        if (last == null
                || now - reportedNanos >= (isPressing ? INTERVAL_NANOS : UNSEEN_INTERVAL_NANOS)
                || unseen.compareTo(last.unseen()) > 0
                || (hasBroadcast && !last.hasBroadcast())
                || (staying.lackActor() && last.staying() != Staying.WITHOUT_ACTOR)
                || queued > GROWTH * last.stayingQueued()) {
            reported = new RouterNeeds(
                    ongoing.deployment,
                    hasBroadcast,
                    hasStaying ? state(queued, now) : Staying.NONE,
                    queued,
                    unseen,
                    demand);
            hasSaturatedStream = false;
            reportedNumber = backlog.lastNumber();
            reportedNanos = now;
            reportedStays = staying.found();
            ongoing.listener.needs(reported);
        }
    }

    private Unseen unseen() {
        RunningReplicas running = ongoing.replicas();
        EvenShares shares = running.history().shares();
        if (running.limits().poolSize() == 0
                || backlog.lastNumber() == reportedNumber
                || !shares.needsPool(running.replicas())) {
            return Unseen.NONE;
        }
        return running.lacksPool() ? Unseen.WITHOUT_POOL : Unseen.SPREAD;
    }

    private Staying state(int queued, long now) {
        if (backlog.staying.lackActor()) {
            return Staying.WITHOUT_ACTOR;
        }
        long waitNanos = Math.max(backlog.order.longestStayNanos(now), ongoing.longestWaitNanos(now));
        return queued > 0 && waitNanos >= OVERDUE_NANOS ? Staying.OVERDUE : Staying.SERVED;
    }
}
