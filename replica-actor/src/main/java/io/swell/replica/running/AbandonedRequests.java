package io.swell.replica.running;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects replicas that must be replaced because requests still run although their callers have given up: they may
 * never end, and each uses a slot. The limit is {@code abandoned-request-timeout}, or a tenth of it if such requests
 * use all slots.
 *
 * <p>It checks on the timer's thread, since user code may block the replica's. A caller has given up when its timeout
 * is over, even if the replica was not told.
 */
final class AbandonedRequests {

    /** Runs a task once, later. */
    interface Timer {
        Runnable schedule(Duration delay, Runnable task);
    }

    /** The limit is this many times shorter if abandoned requests use all slots. */
    private static final int FACTOR_IF_FULL = 10;

    /** Longest time between checks, since callers may wait for years and Akka refuses timers of months. */
    private static final long LONGEST_DELAY_NANOS = Duration.ofDays(1).toNanos();

    private final int slots;
    private final long limitNanos;
    private final LongSupplier nanoTime;
    private final Timer timer;
    private final CallingThread thread;
    private final Consumer<String> needsReplacing;
    private final Set<ActiveRequest> running = ConcurrentHashMap.newKeySet();
    private @Nullable Runnable cancelTimer;
    private long timerNanos;
    /** The reason that was reported last; empty for none. */
    private String reported = "";

    /**
     * Starts without requests.
     *
     * @param limit how long a request may run after its caller has given up; zero for no limit
     * @param timer returns what cancels the task
     * @param thread of the replica, which a request may block
     * @param needsReplacing receives why the replica must be replaced; empty once it need not be any more
     */
    AbandonedRequests(
            int slots,
            Duration limit,
            LongSupplier nanoTime,
            Timer timer,
            CallingThread thread,
            Consumer<String> needsReplacing) {
        this.slots = slots;
        this.limitNanos = limit.toNanos();
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.thread = thread;
        this.needsReplacing = needsReplacing;
    }

    void begun(ActiveRequest request) {
        if (limitNanos > 0) {
            running.add(request);
            checkBy(request.givenUpNanos() + limitNanos / FACTOR_IF_FULL);
        }
    }

    /** The caller gave up before its time was over. */
    void abandoned(ActiveRequest request) {
        if (running.contains(request)) {
            checkBy(request.givenUpNanos() + limitNanos / FACTOR_IF_FULL);
        }
    }

    void ended(ActiveRequest request) {
        if (running.remove(request)) {
            checkAgainIfReported();
        }
    }

    /** The replica ended all its requests and accepts no more. */
    void endedAll() {
        running.clear();
    }

    /** Whether abandoned requests require a replacement of the replica, and it has no other requests. */
    synchronized boolean areTheOnlyRequests() {
        return !reported.isEmpty()
                && running.stream()
                        .allMatch(request ->
                                nanoTime.getAsLong() - request.givenUpNanos() >= limitNanos / FACTOR_IF_FULL);
    }

    private synchronized void checkAgainIfReported() {
        if (!reported.isEmpty()) {
            check();
        }
    }

    private synchronized void checkBy(long atNanos) {
        if (cancelTimer != null && timerNanos - atNanos <= 0) {
            return;
        }
        if (cancelTimer != null) {
            cancelTimer.run();
        }
        long now = nanoTime.getAsLong();
        long delay = Math.min(LONGEST_DELAY_NANOS, atNanos - now);
        timerNanos = now + delay;
        cancelTimer = timer.schedule(Duration.ofNanos(Math.max(0, delay)), this::onTimer);
    }

    private synchronized void onTimer() {
        cancelTimer = null;
        check();
    }

    private void check() {
        long now = nanoTime.getAsLong();
        int overdue = 0;
        long longest = 0;
        long next = Long.MAX_VALUE;
        for (ActiveRequest request : running) {
            long overtime = now - request.givenUpNanos();
            overdue += overtime >= limitNanos / FACTOR_IF_FULL ? 1 : 0;
            longest = Math.max(longest, overtime);
            long due = overtime < limitNanos / FACTOR_IF_FULL ? limitNanos / FACTOR_IF_FULL : limitNanos;
            next = overtime < due ? Math.min(next, due - overtime) : next;
        }
        boolean isBlocked = overdue > 0 && overdue == running.size() && thread.isInside();
        boolean needed = overdue >= slots || isBlocked || longest >= limitNanos;
        report(needed ? describe(overdue, isBlocked, longest) : "");
        if (next != Long.MAX_VALUE) {
            checkBy(now + next);
        }
    }

    private String describe(int overdue, boolean isBlocked, long longestNanos) {
        if (isBlocked) {
            return "its thread is blocked by a request whose caller has given up, for %d ms"
                    .formatted(Duration.ofNanos(longestNanos).toMillis());
        }
        return "%d of %d slots are taken by requests whose callers have given up, the longest for %d ms"
                .formatted(overdue, slots, Duration.ofNanos(longestNanos).toMillis());
    }

    private void report(String why) {
        if (reported.isEmpty() != why.isEmpty()) {
            reported = why;
            needsReplacing.accept(why);
        }
    }
}
