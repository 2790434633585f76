package io.swell.replica.processors;

import io.swell.replica.processors.CallWaits.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Times the waits at connection pools that do not time them, by looking at the stacks of parked calls. Reading stacks stops the JVM
 * briefly. So one thread looks for the whole JVM, once a second unless calls have lately waited at such a pool, and only while asked to.
 */
final class PoolWatch {

    /** Between two looks while calls wait at such a pool. */
    static final long CLOSE_NANOS = 25_000_000;

    private static final long SECOND_NANOS = 1_000_000_000;

    /** A pause is this many times as long as the look before it, up to a second. */
    private static final int PAUSE_PER_LOOK = 50;

    private static final AtomicBoolean IS_RUNNING = new AtomicBoolean();
    private static volatile long wantedUntilNanos;
    private static volatile long closeUntilNanos = System.nanoTime();

    private PoolWatch() {}

    /** To be called about once a second, for as long as it is needed. */
    static void keepLooking(boolean closely, long nowNanos) {
        long until = nowNanos + 2 * SECOND_NANOS;
        wantedUntilNanos = until;
        if (closely) {
            closeUntilNanos = until;
        }
        if (IS_RUNNING.compareAndSet(false, true)) {
            Thread thread = new Thread(null, PoolWatch::run, "swell-pool-watch", 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(null); // or Tomcat reports a leak if it stops meanwhile
            thread.start();
        }
    }

    private static void run() {
        try {
            long previous = 0;
            for (long now = System.nanoTime(); now - wantedUntilNanos < 0; now = System.nanoTime()) {
                look(now);
                long took = System.nanoTime() - now;
                // A single look may be slow because this thread had no CPU.
                long pause = Math.max(CLOSE_NANOS, PAUSE_PER_LOOK * Math.min(previous, took));
                previous = took;
                LockSupport.parkNanos(now - closeUntilNanos < 0 ? Math.min(SECOND_NANOS, pause) : SECOND_NANOS);
            }
        } finally {
            IS_RUNNING.set(false);
        }
    }

    static void look(long nowNanos) {
        List<Span> spans = CallWaits.running();
        PoolWaits.Sample sample =
                PoolWaits.sample(spans.stream().map(span -> span.thread).toList());
        Map<WaitGauge, List<Span>> waiting = new HashMap<>();
        for (Span span : spans) {
            List<Span> ofGauge = waiting.computeIfAbsent(span.gauge(), first -> new ArrayList<>());
            if (sample.inPool().contains(span.thread)) {
                span.looked(true, nowNanos);
                ofGauge.add(span);
            } else if (!sample.unread().contains(span.thread)) {
                span.looked(false, nowNanos);
            }
        }
        waiting.forEach((gauge, found) -> gauge.foundInPools(found, sample.weight()));
    }
}
