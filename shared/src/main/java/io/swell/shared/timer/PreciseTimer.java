package io.swell.shared.timer;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timer as precise as a sleeping thread. The scheduler of an actor system has a resolution of ten milliseconds: with
 * it, the reports of a round would arrive one by one, and each would wake the controller.
 *
 * <p>Not for use by several threads at once.
 */
public final class PreciseTimer implements SingleTimer {

    private final ScheduledExecutorService clock;
    private final boolean ownsClock;
    private @Nullable ScheduledFuture<?> next;

    /**
     * Uses its own thread, which ends with it.
     *
     * @param threadName for thread dumps
     */
    public PreciseTimer(String threadName) {
        this(clock(threadName), true);
    }

    /** Uses a shared thread, which continues when this timer is closed. */
    public PreciseTimer(ScheduledExecutorService clock) {
        this(clock, false);
    }

    private PreciseTimer(ScheduledExecutorService clock, boolean ownsClock) {
        this.clock = clock;
        this.ownsClock = ownsClock;
    }

    /** Creates a daemon thread that runs callbacks. */
    public static ScheduledThreadPoolExecutor clock(String threadName) {
        ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, threadName);
            thread.setDaemon(true);
            return thread;
        });
        clock.setRemoveOnCancelPolicy(true);
        return clock;
    }

    @Override
    public void set(long waitNanos, Runnable due) {
        cancel();
        next = clock.schedule(due, waitNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void cancel() {
        if (next != null) {
            next.cancel(false);
            next = null;
        }
    }

    @Override
    public void close() {
        cancel();
        if (ownsClock) {
            clock.shutdownNow();
        }
    }
}
