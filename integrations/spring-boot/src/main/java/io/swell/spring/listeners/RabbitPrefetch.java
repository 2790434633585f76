package io.swell.spring.listeners;

import io.swell.spring.listeners.RabbitQueues.Depth;
import io.swell.spring.listeners.ScaledListener.Started;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/** Raises a listener's prefetch while a low one would let messages block their queue, or let the broker drop them. Thread-safe. */
final class RabbitPrefetch {

    private static final long INTERVAL_NANOS = 500_000_000;

    /** The higher prefetch shortens the queue, and would otherwise end itself. */
    private static final long KEPT_NANOS = 60_000_000_000L;

    private final RabbitQueues queues;
    private final RabbitDeliveries deliveries;

    /** One replica checks for all, and no other waits for the broker's answer. */
    private final ReentrantLock turn = new ReentrantLock();

    private volatile boolean wasNearLimit;
    private long dueNanos = System.nanoTime();
    private long emptyNanos = dueNanos;
    private long safeNanos = dueNanos;

    RabbitPrefetch(RabbitQueues queues, RabbitDeliveries deliveries) {
        this.queues = queues;
        this.deliveries = deliveries;
    }

    /** Whether a limit has ever been near. Messages that were kept from it must not go back. */
    boolean mayDropReturns() {
        return wasNearLimit;
    }

    private DropLimits limits() {
        long bytes = queues.lowest("x-max-length-bytes");
        return new DropLimits(
                Math.min(
                        queues.lowest("x-max-length"),
                        bytes == Long.MAX_VALUE ? bytes : bytes / deliveries.largestBytes()),
                Math.min(queues.lowest("x-message-ttl"), deliveries.shortestTtlMillis()));
    }

    void check(Started listener) {
        if (turn.tryLock()) {
            try {
                long nowNanos = System.nanoTime();
                if (nowNanos - dueNanos >= 0) {
                    dueNanos = nowNanos + INTERVAL_NANOS;
                    listener.prefetch().atLeast(needed(listener.prefetch(), listener.goal(), nowNanos));
                }
            } finally {
                turn.unlock();
            }
        }
    }

    private int needed(Prefetch prefetch, Duration goal, long nowNanos) {
        DropLimits limits = limits();
        FailingMessages failing = deliveries.failing();
        int most = prefetch.setting().value();
        boolean stays = prefetch.setting().isFixed() || limits.areTight(most, goal);
        Depth depth = !stays && (limits.exist() || failing.mayBlock()) ? queues.depth() : Depth.NONE;
        if (depth.ready() == 0) {
            emptyNanos = nowNanos;
        }
        long waitMillis = Math.min(
                (nowNanos - emptyNanos) / 1_000_000,
                prefetch.timeFor(depth.ready() / Math.max(1, depth.consumers()))
                        .map(Duration::toMillis)
                        .orElse(Long.MAX_VALUE));
        if (limits.areNear(depth.ready(), waitMillis)) {
            safeNanos = nowNanos + KEPT_NANOS;
        }
        if (limits.exist() && (stays || nowNanos - safeNanos < 0)) {
            wasNearLimit = true;
        }
        int toPass = failing.neededPrefetch(
                depth.ready() > 0, prefetch.timeFor(1).orElse(Duration.ZERO).toNanos(), nowNanos);
        return stays || nowNanos - safeNanos < 0 ? most : toPass;
    }
}
