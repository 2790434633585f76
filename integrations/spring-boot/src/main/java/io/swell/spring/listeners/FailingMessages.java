package io.swell.spring.listeners;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the prefetch that lets other messages pass the failing ones. RabbitMQ puts a rejected message back at the head of its queue, so
 * a consumer whose prefetch is full of those gets no other. Messages have no identity, so the prefetch doubles while a consumer gets
 * only redeliveries that fail, although others are ready. Times are those of {@link System#nanoTime}. Thread-safe.
 */
final class FailingMessages {

    /** The failures have ended after so long, plus twice the time of a job and of a failure. */
    private static final long QUIET_NANOS = 5_000_000_000L;

    /** A longer time between two deliveries is taken for an empty queue. */
    private static final long LONGEST_FAILURE_NANOS = 120_000_000_000L;

    /** A consumer that has stopped is forgotten after RabbitMQ's default {@code consumer_timeout}. */
    private static final long FORGOTTEN_NANOS = 1_800_000_000_000L;

    /** The redeliveries to one consumer since its last success or first delivery. */
    private record Streak(int length, long lastNanos) {}

    private final Map<String, Streak> streaks = new ConcurrentHashMap<>();

    /** The prefetch of each consumer that has just failed more often in a row than it holds messages. */
    private final Map<String, Integer> blocked = new ConcurrentHashMap<>();

    private boolean areFailing;
    private long quietAtNanos;
    private int needed = 1;

    /** A consumer is about to run a message. If its last one was a redelivery that has not succeeded, that has failed. */
    void delivered(String consumer, boolean isRedelivery, int prefetch, long nowNanos) {
        Streak before = streaks.remove(consumer);
        int failures = before == null ? 0 : before.length();
        if (before != null) {
            failed(nowNanos - before.lastNanos(), nowNanos);
        }
        if (!isRedelivery) {
            blocked.remove(consumer);
            return;
        }
        streaks.put(consumer, new Streak(failures + 1, nowNanos));
        if (failures >= prefetch) {
            blocked.put(consumer, prefetch);
        }
    }

    void succeeded(String consumer) {
        streaks.remove(consumer);
        blocked.remove(consumer);
    }

    private synchronized void failed(long tookNanos, long nowNanos) {
        areFailing = true;
        quietAtNanos = nowNanos + QUIET_NANOS + 2 * Math.min(tookNanos, LONGEST_FAILURE_NANOS);
    }

    synchronized boolean areFailing() {
        return areFailing;
    }

    /** Whether {@link #neededPrefetch} must know of ready messages. */
    boolean mayBlock() {
        return !blocked.isEmpty();
    }

    synchronized int neededPrefetch(boolean areOthersReady, long jobNanos, long nowNanos) {
        if (areOthersReady) {
            blocked.values().forEach(prefetch -> needed = Math.max(needed, 2 * prefetch));
        }
        blocked.clear();
        streaks.values().removeIf(streak -> nowNanos - streak.lastNanos() > FORGOTTEN_NANOS);
        if (nowNanos - quietAtNanos > 2 * jobNanos) {
            areFailing = false;
            needed = 1;
        }
        return needed;
    }
}
