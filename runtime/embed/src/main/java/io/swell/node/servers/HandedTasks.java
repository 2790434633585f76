package io.swell.node.servers;

import io.swell.replica.processors.CallWaits;
import io.swell.shared.measure.PoolUse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An executor to which requests hand tasks. It fills its node while requests wait for it, or their tasks are in its queue. A request
 * that goes on without the result, as after sending a mail, does not wait. One thread samples.
 */
final class HandedTasks {

    private final CountedQueue queue;

    /** When each request handed over its latest task. */
    private final Map<CallWaits, Long> requests = new ConcurrentHashMap<>();

    private volatile long latestNanos;
    private volatile boolean isUsed;

    HandedTasks(CountedQueue queue) {
        this.queue = queue;
    }

    void handedBy(CallWaits request, long nowNanos) {
        requests.put(request, nowNanos);
        latestNanos = nowNanos;
        isUsed = true;
    }

    /** Charges the requests that wait with the seconds since the previous sample. */
    PoolUse sample(long nowNanos, double seconds) {
        if (!isUsed) {
            return new PoolUse(0, 0, 0);
        }
        PoolUse use = queue.sample(nowNanos, seconds);
        requests.keySet().removeIf(CallWaits::hasEnded);
        boolean worksForRequests = queue.holdsTaskOf(latestNanos);
        int waiting = 0;
        for (Map.Entry<CallWaits, Long> request : requests.entrySet()) {
            if (request.getKey().awaitsOtherThreads()) {
                worksForRequests = true;
                if (queue.holdsTaskOf(request.getValue())) {
                    waiting++;
                    request.getKey()
                            .waitedForSlot(
                                    Math.min((long) (seconds * 1e9), Math.max(0, nowNanos - request.getValue())));
                }
            }
        }
        return new PoolUse(use.size(), worksForRequests ? use.busy() : 0, Math.min(waiting, use.waiting()));
    }
}
