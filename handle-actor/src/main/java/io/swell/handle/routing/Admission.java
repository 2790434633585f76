package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new call may join the queue, or is rejected. If there is no room, it takes the place of calls of a lower rank or
 * is refused.
 */
final class Admission {

    private static final String DISPLACED = "the queue is full, and a more important request took its place";

    private Admission() {}

    /** Queues or refuses the call, and returns whether it waits. */
    static boolean admit(Call call, OngoingRequests ongoing, WaitingMemory memory, long nowNanos) {
        int max = ongoing.replicas().limits().maxQueuedRequests();
        if (max >= 0 && ongoing.attempts.queue().size() >= max && !displace(call, ongoing, nowNanos)) {
            ongoing.listener.happened(CallEvent.REFUSED_QUEUE_FULL);
            ongoing.reject(call, rejection(ongoing, "", nowNanos), nowNanos);
            return false;
        }
        WaitingMemory.Size size = memory.sizeOf(call);
        while (!memory.hold(ongoing.deployment, call, size)) {
            if (!displace(call, ongoing, nowNanos)) {
                ongoing.listener.happened(CallEvent.REFUSED_MEMORY);
                ongoing.reject(call, rejection(ongoing, WaitingMemory.NO_MEMORY, nowNanos), nowNanos);
                return false;
            }
        }
        ongoing.enqueue(call, nowNanos);
        return true;
    }

    /**
     * Why a message may not wait; null if it may, and its memory is held.
     *
     * @param ahead the waiting messages of its router
     */
    static @Nullable Rejected refusalOf(
            RoutedMessage message, int ahead, OngoingRequests ongoing, WaitingMemory memory, long nowNanos) {
        if (message.holdsMemory()) { // it has been admitted before
            return null;
        }
        // Messages come in bursts that the provisional limit would cut.
        int max = ongoing.replicas().version() == 0
                ? -1
                : ongoing.replicas().limits().maxQueuedRequests();
        if (max >= 0 && ahead >= max && message.source.hasQueueLimit()) {
            ongoing.listener.happened(CallEvent.REFUSED_QUEUE_FULL);
            return rejection(ongoing, "", nowNanos);
        }
        if (!memory.hold(ongoing.deployment, message)) {
            ongoing.listener.happened(CallEvent.REFUSED_MEMORY);
            return rejection(ongoing, WaitingMemory.NO_MEMORY, nowNanos);
        }
        return null;
    }

    private static boolean displace(Call call, OngoingRequests ongoing, long nowNanos) {
        Attempt displaced = ongoing.attempts.queue().displacedBy(call.rank());
        if (displaced != null) {
            ongoing.listener.happened(CallEvent.REFUSED_PRIORITY);
            ongoing.fail(displaced, rejection(ongoing, DISPLACED, nowNanos), nowNanos);
        }
        return displaced != null;
    }

    /** A rejection that says when the present queue will have been served. */
    private static Rejected rejection(OngoingRequests ongoing, String why, long nowNanos) {
        RunningReplicas running = ongoing.replicas();
        running.history().reviewIfDue(running, nowNanos, ongoing.listener::happened);
        return new Rejected(
                ongoing.deployment, running.limits().maxQueuedRequests(), why, running.timeFor(ongoing.waiting()));
    }
}
