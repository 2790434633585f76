package io.swell.handle.routing;

import io.swell.shared.protocol.RequestOutcome.Rejected;

/** Decides whether a new call may wait. If there is no room, it takes the place of a call of a lower rank or is refused. */
public final class Admission {

    /** A waiting request needs about a kilobyte beside its content; all together may take about an eighth of the heap. */
    public static final Admission OF_JVM = new Admission(Runtime.getRuntime().maxMemory() / (8 * 1_024));

    private final long mostWaiting;

    /** @param mostWaiting most requests that may wait in all handles of this JVM */
    public Admission(long mostWaiting) {
        this.mostWaiting = mostWaiting;
    }

    public static long waitingInJvm() {
        return CallQueue.allWaiting();
    }

    /** Queues or refuses the call, and returns whether it waits. */
    boolean admit(Call call, OngoingRequests ongoing, long nowNanos) {
        CallQueue queue = ongoing.attempts.queue();
        boolean isMemoryFull = waitingInJvm() >= mostWaiting;
        int max = ongoing.replicas().limits().maxQueuedRequests();
        if (isMemoryFull || (max >= 0 && queue.size() >= max)) {
            Attempt displaced = queue.displacedBy(call.rank());
            if (displaced == null) {
                String why = isMemoryFull
                        ? mostWaiting + " requests wait in this process already, which is the limit for its memory"
                        : "";
                ongoing.listener.happened(isMemoryFull ? CallEvent.REFUSED_MEMORY : CallEvent.REFUSED_QUEUE_FULL);
                ongoing.reject(call, rejection(ongoing, why), nowNanos);
                return false;
            }
            ongoing.listener.happened(CallEvent.REFUSED_PRIORITY);
            String why = "the queue is full, and a more important request took its place";
            ongoing.fail(displaced, rejection(ongoing, why), nowNanos);
        }
        ongoing.enqueue(call, nowNanos);
        return true;
    }

    /** A rejection that says when the present queue will have been served. */
    private static Rejected rejection(OngoingRequests ongoing, String why) {
        RunningReplicas running = ongoing.replicas();
        return new Rejected(
                ongoing.deployment,
                running.limits().maxQueuedRequests(),
                why,
                running.timeFor(ongoing.attempts.queue().size()));
    }
}
