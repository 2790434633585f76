package io.swell.shared.measure;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a deployment's code is warm in this JVM: when, for some seconds, its calls took about their usual time and the JIT
 * compiler had little to do. Neither is enough alone. Times stay level for long while the compiler takes half of a CPU, and the
 * compiler knows nothing of empty caches.
 *
 * <p>Calls that queue inside a replica, as for a lock, never take their usual time. They end at the pace of one usual call after the other
 * instead, and get no quicker.
 *
 * <p>Replicas count their calls from any thread.
 */
public final class WarmUp {

    /** Longer than one large compilation, since the JVM counts that only at its end. */
    private static final long PERIOD_NANOS = Duration.ofSeconds(4).toNanos();

    private static final int FEWEST_CALLS = 5;

    /** A period with fewer calls ends after this time. Code that had none would not become warm by waiting. */
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

    /** Share of the time. At a fifth, an XSLT service on one CPU had less than half of its later speed. */
    private static final double QUIET_COMPILER = 0.1;

    /** Leaves room for a slower machine, and for chance. */
    private static final int TIMES_THE_USUAL = 2;

    /** By this factor, calls that queue may end more or less often than usual calls in a row would. */
    private static final double PACE_MARGIN = 1.5;

    /** Calls have become quicker if their time has fallen to this share within a period. */
    private static final double QUICKER = 0.9;

    /** The usual time may be that of calls within one JVM, which need no decoding. */
    private static final long DECODING_NANOS = Duration.ofMillis(1).toNanos();

    /** The present time, and how long the JIT compiler has worked so far. */
    public record Reading(long nowNanos, long compiledNanos) {}

    private final long usualNanos;
    private final long limitNanos;
    private volatile boolean isOver;
    private @Nullable Reading periodStart;
    private long beganNanos;
    private int calls;
    private long callNanos;
    private double earlierCallNanos = Double.POSITIVE_INFINITY;

    /** There is no warm-up if either time is zero. */
    public WarmUp(Duration usualCall, Duration limit) {
        this.usualNanos = usualCall.toNanos();
        this.limitNanos = limit.toNanos();
        this.isOver = usualCall.isZero() || limit.isZero();
    }

    public boolean isOver() {
        return isOver;
    }

    public void served(long tookNanos) {
        if (!isOver) {
            synchronized (this) {
                calls++;
                callNanos += tookNanos;
            }
        }
    }

    /**
     * To be called about once a second while a replica runs.
     *
     * @param busyReplicas those of this JVM that have ongoing calls
     */
    public synchronized void check(Reading now, int busyReplicas) {
        if (periodStart == null) {
            periodStart = now;
            beganNanos = now.nowNanos();
        }
        long period = now.nowNanos() - periodStart.nowNanos();
        if (now.nowNanos() - beganNanos >= limitNanos) {
            isOver = true;
        } else if (calls >= FEWEST_CALLS ? period >= PERIOD_NANOS : period >= IDLE_NANOS && busyReplicas == 0) {
            isOver |= calls == 0
                    || ((callNanos / calls <= TIMES_THE_USUAL * usualNanos + DECODING_NANOS
                                    || areQueued(period, busyReplicas))
                            && (double) (now.compiledNanos() - periodStart.compiledNanos()) / period <= QUIET_COMPILER);
            earlierCallNanos = (double) callNanos / calls;
            periodStart = now;
            calls = 0;
            callNanos = 0;
        }
    }

    /** The queue may be one for the JVM, or one for each replica. */
    private boolean areQueued(long periodNanos, int busyReplicas) {
        double queues = (double) calls * (double) usualNanos / (double) periodNanos;
        return queues >= 1 / PACE_MARGIN
                && queues <= PACE_MARGIN * busyReplicas
                && (double) callNanos / calls > QUICKER * earlierCallNanos;
    }
}
