package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Works out how long each call of one replica waits for a CPU. Thread-safe.
 *
 * <p>Linux counts that wait for each thread, so it is read before and after the call's code. A reading opens a file, and is therefore
 * taken only while the replica has slow calls, and a few hundred times a second. Any other call is charged the share of its time that all
 * calls of its deployment have lately waited on this node. That also covers virtual threads, asynchronous code and other systems.
 */
public final class CpuWaits {
    /** A call that is quicker can hardly be late, and a shorter wait is not worth its bytes in the answer. */
    private static final long SLOW_NANOS = 10_000_000;

    private static final long NOTABLE_NANOS = 1_000_000;
    private static final long SLOW_MEMORY_NANOS = 60_000_000_000L;

    /** The mean time between two calls of this JVM that are measured, and for how long unused turns are saved up. */
    private static final long TURN_NANOS = 2_000_000;

    private static final long SAVED_NANOS = 1_000_000_000;
    private static final AtomicLong NEXT_TURN_OF_JVM = new AtomicLong(System.nanoTime() - SAVED_NANOS);
    private static final long UNKNOWN = -1;
    private static final boolean IS_COUNTED = waitOfThisThread() != UNKNOWN;

    /** A time during which one thread runs code of a call. */
    public record Span(long enteredNanos, long waitedBefore) {}

    /** The waits of one call. */
    public final class OfCall {
        private final long begunNanos;
        private final long queuedNanos;
        private long measuredNanos;
        private boolean isComplete;

        private OfCall(long begunNanos, long queuedNanos) {
            this.begunNanos = begunNanos;
            this.queuedNanos = queuedNanos;
        }

        /** The call has waited for its thread to start. That is where a virtual thread waits for a CPU. */
        public synchronized void handedOver(long nanos) {
            measuredNanos += nanos;
        }

        /** This thread begins to run its code. Null if that is not measured. */
        public @Nullable Span enter(long nowNanos) {
            if (nowNanos - slowEndedNanos >= SLOW_MEMORY_NANOS
                    || VirtualThreads.isVirtual(Thread.currentThread())
                    || !takeTurn(nowNanos)) {
                return null;
            }
            long before = threadsWait.getAsLong();
            return before == UNKNOWN ? null : new Span(nowNanos, before);
        }

        /** The thread leaves its code. With {@code hasAnswer}, that has produced the result, so no other thread works for the call. */
        public void leave(@Nullable Span span, boolean hasAnswer, long nowNanos) {
            if (span != null) {
                long after = nowNanos - span.enteredNanos() < NOTABLE_NANOS ? UNKNOWN : threadsWait.getAsLong();
                synchronized (this) {
                    measuredNanos += Math.max(0, after - span.waitedBefore());
                    isComplete |= hasAnswer;
                }
            }
        }

        /** Returns its whole wait at the replica. */
        public long end(long nowNanos) {
            long tookNanos = nowNanos - begunNanos;
            long waited = queuedNanos;
            if (tookNanos >= NOTABLE_NANOS) {
                synchronized (this) {
                    waited += isComplete ? measuredNanos : Math.max(measuredNanos, (long) (share * (double) tookNanos));
                }
            }
            if (tookNanos >= SLOW_NANOS) {
                slowEndedNanos = nowNanos;
            }
            return waited < NOTABLE_NANOS ? 0 : waited;
        }
    }

    private final LongSupplier threadsWait;
    private final AtomicLong nextTurn;
    private volatile long slowEndedNanos = System.nanoTime() - SLOW_MEMORY_NANOS;
    private volatile double share;

    public CpuWaits() {
        this(IS_COUNTED ? CpuWaits::waitOfThisThread : () -> UNKNOWN, NEXT_TURN_OF_JVM);
    }

    /** @param threadsWait all that the calling thread has waited so far, in nanoseconds; -1 if that is unknown */
    CpuWaits(LongSupplier threadsWait, AtomicLong nextTurn) {
        this.nextTurn = nextTurn;
        this.threadsWait = threadsWait;
    }

    /** A call begins. Since {@code arrivedNanos} it has waited for the replica's thread. */
    public OfCall begin(long arrivedNanos, long nowNanos) {
        return new OfCall(nowNanos, Math.max(0, nowNanos - arrivedNanos));
    }

    /** For the host: so many calls of the deployment have lately run here, and so many of them have waited for a CPU. */
    public void lately(double calls, double waiting) {
        share = calls > 0 ? Math.min(1, waiting / calls) : 0;
    }

    private boolean takeTurn(long nowNanos) {
        return nextTurn.get() - nowNanos <= 0
                && nextTurn.getAndUpdate(next -> nowNanos - Math.min(SAVED_NANOS, nowNanos - next) + TURN_NANOS)
                                - nowNanos
                        <= 0;
    }

    /** A stream, since a channel would fail on a thread that is interrupted. */
    private static long waitOfThisThread() {
        try (InputStream in = new FileInputStream("/proc/thread-self/schedstat")) {
            byte[] line = new byte[64];
            return ThreadGauge.waitIn(new String(line, 0, Math.max(0, in.read(line)), US_ASCII));
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
