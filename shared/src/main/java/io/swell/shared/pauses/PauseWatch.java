package io.swell.shared.pauses;

import io.swell.shared.measure.Pauses;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds the {@link Pauses} of this JVM in the collectors' counters. Their notifications would come after the requests that have waited.
 * The counters say how long a pause took, but not when, so a thread reads them 20 times a second while the JVM has requests.
 */
public final class PauseWatch {

    /** Shorter pauses are part of the time that code takes. */
    private static final long NOTABLE_NANOS = 50_000_000;

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long IDLE_NANOS = 60 * SECOND_NANOS;
    private static final double SHARE_SECONDS = 10;

    private static final List<GarbageCollectorMXBean> COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(each -> countsPauses(each.getName()))
                    .toList();

    private static final long[] COUNTS = COLLECTORS.stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionCount)
            .toArray();
    private static final long[] MILLIS = COLLECTORS.stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .toArray();
    private static final Pauses PAUSES = new Pauses();

    private static volatile long readNanos = System.nanoTime();
    private static volatile boolean isWatching;
    private static long wantedUntilNanos = readNanos;
    private static long arrivedNanos = readNanos - IDLE_NANOS;
    private static long arrivals;
    private static double share;

    private PauseWatch() {}

    /** ZGC and Shenandoah count their concurrent work as cycles. Azul's GPGC counts it in all beans but those of its pauses. */
    static boolean countsPauses(String collector) {
        return collector.startsWith("GPGC") ? collector.endsWith(" Pauses") : !collector.endsWith(" Cycles");
    }

    /** The pauses up to now. */
    public static Pauses pauses(long nowNanos) {
        if (isWatching && nowNanos - readNanos > NOTABLE_NANOS) {
            read();
        }
        return PAUSES;
    }

    /** The share of the last seconds in which the JVM stood still. */
    public static synchronized double share() {
        read();
        return Math.min(1, share);
    }

    /** The longest of the pauses that make up most of {@link #share}; 0 without one. */
    public static int longestMillis() {
        return (int) (PAUSES.longestSince(System.nanoTime() - (long) (3 * SHARE_SECONDS * SECOND_NANOS)) / 1_000_000);
    }

    /** To be called about once a second, for as long as requests may come. */
    public static synchronized void keepWatching() {
        read();
        arrivedNanos = PAUSES.arrivals() == arrivals ? arrivedNanos : readNanos;
        arrivals = PAUSES.arrivals();
        if (readNanos - arrivedNanos >= IDLE_NANOS) {
            return;
        }
        wantedUntilNanos = readNanos + 3 * SECOND_NANOS;
        if (!isWatching) {
            Thread thread = new Thread(null, PauseWatch::run, "swell-pause-watch", 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(null); // or Tomcat reports a leak if it stops meanwhile
            thread.start();
            isWatching = true;
        }
    }

    private static void run() {
        long before = System.nanoTime();
        for (long next = NOTABLE_NANOS; next > 0; ) {
            LockSupport.parkNanos(next);
            long now = System.nanoTime();
            next = tick((now - before) / 1e9);
            before = now;
        }
    }

    /** Returns the time until the next tick, or 0 for none. */
    private static synchronized long tick(double seconds) {
        read();
        if (PAUSES.tick(seconds)) {
            return Pauses.BURST_TICK_NANOS;
        }
        isWatching = readNanos - wantedUntilNanos < 0;
        return isWatching ? NOTABLE_NANOS : 0;
    }

    private static synchronized void read() {
        long paused = 0;
        for (int i = 0; i < COUNTS.length; i++) {
            long count = COLLECTORS.get(i).getCollectionCount();
            long millis = COLLECTORS.get(i).getCollectionTime();
            long nanos = (millis - MILLIS[i]) * 1_000_000;
            paused += nanos >= NOTABLE_NANOS * Math.max(1, count - COUNTS[i]) ? nanos : 0;
            COUNTS[i] = count;
            MILLIS[i] = millis;
        }
        long now = System.nanoTime();
        long passed = Math.max(1, now - readNanos);
        share -= Math.expm1(-passed / 1e9 / SHARE_SECONDS) * ((double) paused / (double) passed - share);
        if (paused > 0 && isWatching) {
            PAUSES.add(now - paused, now);
            wantedUntilNanos += paused;
        }
        readNanos = now;
    }
}
