package io.swell.replica.processors;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Finds out whether a dispatcher has no free thread, by the time for which an empty task waits. Actors that block on Akka's default
 * dispatcher delay Swell's own actors too, which would otherwise look like a busy CPU or a slow network. Thread-safe.
 */
public final class DispatcherProbe {

    /** A task waits for a processor much less than this. Two must wait so long in a row, since one pause of the JVM does that to one. */
    private static final long LONG_NANOS = 250_000_000;

    /** A full dispatcher lets a single task through quickly now and then. */
    private static final long MEMORY_NANOS = 10_000_000_000L;

    private final Executor dispatcher;
    private final Executor outside;
    private final LongSupplier nanoTime;
    private boolean isUnderWay;
    private long fullUntilNanos;

    /** @param outside hands the tasks in, since a fork-join pool prefers those of its own threads */
    public DispatcherProbe(Executor dispatcher, Executor outside, LongSupplier nanoTime) {
        this.dispatcher = dispatcher;
        this.outside = outside;
        this.nanoTime = nanoTime;
        this.fullUntilNanos = nanoTime.getAsLong();
    }

    /** Whether earlier tasks have lately found it full. Sends the next one. */
    public synchronized boolean isFull() {
        if (!isUnderWay) {
            isUnderWay = true;
            send(false);
        }
        return fullUntilNanos - nanoTime.getAsLong() > 0;
    }

    private void send(boolean followsLongWait) {
        outside.execute(() -> {
            long sentNanos = nanoTime.getAsLong();
            dispatcher.execute(() -> hasRun(sentNanos, followsLongWait));
        });
    }

    private synchronized void hasRun(long sentNanos, boolean followsLongWait) {
        long nowNanos = nanoTime.getAsLong();
        isUnderWay = nowNanos - sentNanos >= LONG_NANOS;
        if (isUnderWay) {
            fullUntilNanos = followsLongWait ? nowNanos + MEMORY_NANOS : fullUntilNanos;
            send(true);
        }
    }
}
