package io.swell.replica.serving;

import akka.actor.typed.ActorSystem;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.context.WorkContext;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects replicas that must be replaced because requests still run although their callers have given up: they may
 * never end, and each uses a slot. The limit is {@code abandoned-request-timeout}, or a tenth of it if such requests
 * use all slots and their timeouts are over. A cancellation alone does not show that a request takes too long.
 *
 * <p>It checks on the timer's thread, since user code may block the replica's. A caller has given up when its timeout
 * is over, even if the replica was not told.
 */
public final class AbandonedRequests {

    /** Runs a task once, later. */
    public interface Timer {
        Runnable schedule(Duration delay, Runnable task);

        static Timer of(ActorSystem<?> system) {
            return (delay, task) ->
                    system.scheduler().scheduleOnce(delay, task, DefaultThreads.context(system))::cancel;
        }
    }

    /** The limit is this many times shorter if abandoned requests use all slots. */
    private static final int FACTOR_IF_FULL = 10;

    /** Longest time between checks, since callers may wait for years and Akka refuses timers of months. */
    private static final long LONGEST_DELAY_NANOS = Duration.ofDays(1).toNanos();

    /** Measured slots may fall to the number of hanging requests, so they are read this often. */
    private static final long MEASURED_SLOTS_NANOS = Duration.ofSeconds(1).toNanos();

    private final int mostSlots;
    private final long limitNanos;
    private final LongSupplier nanoTime;
    private final Timer timer;
    private final RequestGauge gauge;
    private final Consumer<String> needsReplacing;
    private final Set<WorkContext> running = ConcurrentHashMap.newKeySet();
    private @Nullable Runnable cancelTimer;
    private long timerNanos;
    /** The reason that was reported last; empty for none. */
    private String reported = "";

    /**
     * Starts without requests.
     *
     * @param mostSlots {@code max-ongoing-requests}, or the upper limit of {@code auto}
     * @param limit how long a request may run after its caller has given up; zero for no limit
     * @param timer returns what cancels the task
     * @param gauge has the measured slots, and the replica's thread, which a request may block
     * @param needsReplacing receives why the replica must be replaced; empty once it need not be any more
     */
    public AbandonedRequests(
            int mostSlots,
            Duration limit,
            LongSupplier nanoTime,
            Timer timer,
            RequestGauge gauge,
            Consumer<String> needsReplacing) {
        this.mostSlots = mostSlots;
        this.limitNanos = limit.toNanos();
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.gauge = gauge;
        this.needsReplacing = needsReplacing;
    }

    /** False if callers may start long work and not wait for it. */
    boolean hasLimit() {
        return limitNanos > 0;
    }

    boolean isBeyondLimit(long nanos) {
        return hasLimit() && nanos >= limitNanos;
    }

    public void begun(WorkContext request) {
        if (hasLimit()) {
            running.add(request);
            checkBy(overdueNanos(request));
        }
    }

    /** The caller gave up before its time was over. */
    void abandoned(WorkContext request) {
        if (running.contains(request)) {
            checkBy(overdueNanos(request));
        }
    }

    public void ended(WorkContext request) {
        if (running.remove(request)) {
            checkAgainIfReported();
        }
    }

    /** The replica ended all its requests and accepts no more. A timer would keep it on the heap for up to a day. */
    synchronized void endedAll() {
        running.clear();
        if (cancelTimer != null) {
            cancelTimer.run();
            cancelTimer = null;
        }
    }

    /** Whether abandoned requests require a replacement of the replica, and it has no other requests. */
    synchronized boolean areTheOnlyRequests() {
        return !reported.isEmpty()
                && running.stream().allMatch(request -> nanoTime.getAsLong() - overdueNanos(request) >= 0);
    }

    /** From when a request counts towards a replica whose slots all hang. */
    private long overdueNanos(WorkContext request) {
        long givenUp = request.givenUpNanos();
        return givenUp + Math.min(limitNanos, request.deadlineNanos() - givenUp + limitNanos / FACTOR_IF_FULL);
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
        // Never zero: a scheduler may run such a task inside this call.
        cancelTimer = timer.schedule(Duration.ofNanos(Math.max(1, delay)), this::onTimer);
    }

    private synchronized void onTimer() {
        cancelTimer = null;
        check();
    }

    private void check() {
        long now = nanoTime.getAsLong();
        int overdue = 0;
        int overdueInSlots = 0;
        boolean holdsThread = gauge.thread().isInside();
        long longest = 0;
        long next = Long.MAX_VALUE;
        for (WorkContext request : running) {
            long overtime = now - request.givenUpNanos();
            long untilOverdue = overdueNanos(request) - now;
            overdue += untilOverdue <= 0 ? 1 : 0;
            overdueInSlots += untilOverdue <= 0 && request.hasSlot() ? 1 : 0;
            holdsThread |= request.awaitsActor();
            longest = Math.max(longest, overtime);
            long untilDue = untilOverdue > 0 ? untilOverdue : limitNanos - overtime;
            next = untilDue > 0 ? Math.min(next, untilDue) : next;
        }
        boolean isBlocked = overdue > 0 && overdue == running.size() && holdsThread;
        boolean needed = overdueInSlots >= gauge.slotsWithin(mostSlots)
                || overdue >= mostSlots
                || isBlocked
                || longest >= limitNanos;
        report(needed ? describe(overdue, overdueInSlots, isBlocked, longest) : "");
        if (overdue > 0 && gauge.measuredSlots() > 0) {
            next = Math.min(next, MEASURED_SLOTS_NANOS);
        }
        if (next != Long.MAX_VALUE) {
            checkBy(now + next);
        }
    }

    private String describe(int overdue, int overdueInSlots, boolean isBlocked, long longestNanos) {
        if (isBlocked) {
            return "its thread is blocked by a request whose caller has given up, for %d ms"
                    .formatted(Duration.ofNanos(longestNanos).toMillis());
        }
        if (overdueInSlots < overdue) {
            return "it still has %d of the requests whose callers have given up, the longest for %d ms"
                    .formatted(overdue, Duration.ofNanos(longestNanos).toMillis());
        }
        return "%d of %d slots are taken by requests whose callers have given up, the longest for %d ms"
                .formatted(
                        overdue,
                        gauge.slotsWithin(mostSlots),
                        Duration.ofNanos(longestNanos).toMillis());
    }

    private void report(String why) {
        if (reported.isEmpty() != why.isEmpty()) {
            reported = why;
            needsReplacing.accept(why);
        }
    }
}
