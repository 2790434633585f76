package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.swell.shared.measure.Pauses;
import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.SizedPool;
import io.swell.shared.pauses.PauseWatch;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link CallWaits} of one replica or server have in common. Reading a thread's wait for a CPU opens a file, so that is done
 * only while there are slow calls, and a few hundred times a second. Thread-safe.
 */
public final class WaitGauge {
    /** A call that is quicker can hardly be late. */
    static final long SLOW_NANOS = 10_000_000;

    private static final long SLOW_MEMORY_NANOS = 60_000_000_000L;

    /** The mean time between two calls of this JVM that are measured, and for how long unused turns are saved up. */
    private static final long TURN_NANOS = 2_000_000;

    private static final long SAVED_NANOS = 1_000_000_000;
    private static final AtomicLong NEXT_TURN_OF_JVM = new AtomicLong(System.nanoTime() - SAVED_NANOS);
    private static final long UNKNOWN = -1;
    private static final boolean IS_COUNTED = waitOfThisThread() != UNKNOWN;

    /** @param weight how many calls each stands for */
    private record InPools(List<CallWaits.Span> spans, double weight) {}

    private final LongSupplier threadsWait;
    private final AtomicLong nextTurn;
    private final LongFunction<Pauses> pauses;
    private volatile long slowEndedNanos = System.nanoTime() - SLOW_MEMORY_NANOS;
    private volatile long untimedWaitNanos = slowEndedNanos;
    private volatile long slowNanos = SLOW_NANOS;
    private volatile InPools inPools = new InPools(List.of(), 1);
    private volatile double share;
    private volatile @Nullable PoolGauge pools;

    public WaitGauge() {
        this(IS_COUNTED ? WaitGauge::waitOfThisThread : () -> UNKNOWN, NEXT_TURN_OF_JVM, PauseWatch::pauses);
    }

    /** @param threadsWait all that the calling thread has waited so far, in nanoseconds; -1 if that is unknown */
    WaitGauge(LongSupplier threadsWait, AtomicLong nextTurn, LongFunction<Pauses> pauses) {
        this.pauses = pauses;
        this.nextTurn = nextTurn;
        this.threadsWait = threadsWait;
    }

    /** Saves the readings while no call takes half of this time. */
    public void lateAfter(long nanos) {
        slowNanos = Math.max(SLOW_NANOS, nanos / 2);
    }

    /**
     * A call begins. Since {@code arrivedNanos} it has waited for a thread. After a pause it is charged all of that, since its handle
     * knows when it was sent, and limits the wait.
     */
    public CallWaits begin(long arrivedNanos, long nowNanos) {
        return new CallWaits(
                this, nowNanos, Math.max(pauses(nowNanos).longestWaitOfArrival(nowNanos), nowNanos - arrivedNanos));
    }

    /** A server's request begins, after this time in the server's queue. */
    public CallWaits beginRequest(long queuedNanos, long nowNanos) {
        return new CallWaits(this, nowNanos, Math.max(pauses(nowNanos).likelyWaitOfArrival(nowNanos), queuedNanos));
    }

    Pauses pauses(long nowNanos) {
        return pauses.apply(nowNanos);
    }

    /** To be called once a second: so many calls have lately run here, and so many of them have waited for a CPU. */
    public void lately(double calls, double waiting) {
        share = calls > 0 ? Math.min(1, waiting / calls) : 0;
        long now = System.nanoTime();
        if (calls >= 1 || hasSlowCalls(now)) {
            PoolWatch.keepLooking(hasUntimedPool(now), now);
        }
    }

    /** Sets the gauge that all replicas of its deployment share in this JVM. */
    public void reportHoldsTo(PoolGauge ofDeployment) {
        pools = ofDeployment;
    }

    /** A call or job of its replica has returned a connection. */
    public void held(SizedPool pool, String route, long nanos) {
        PoolGauge gauge = pools;
        if (gauge != null) {
            gauge.held(pool, route, nanos);
        }
    }

    /** The threads that run its calls now. */
    public List<Thread> threads() {
        return CallWaits.running().stream()
                .filter(span -> span.gauge() == this)
                .map(span -> span.thread)
                .toList();
    }

    /**
     * The calls that wait at pools which tell nothing about themselves.
     *
     * @param atKnownPools threads that wait at the other pools. Stacks show them too, but less exactly
     */
    public int atOtherPools(int atKnownPools, long nowNanos) {
        if (atKnownPools > 0 && !hasUntimedPool(nowNanos)) {
            return 0;
        }
        InPools found = inPools;
        long still = found.spans().stream().filter(CallWaits.Span::isInPool).count();
        return (int) Math.max(0, Math.round(found.weight() * (double) still) - atKnownPools);
    }

    void foundInPools(List<CallWaits.Span> spans, double weight) {
        inPools = new InPools(spans, weight);
    }

    void waitedAtUntimedPool(long nowNanos) {
        untimedWaitNanos = nowNanos;
    }

    private boolean hasUntimedPool(long nowNanos) {
        return nowNanos - untimedWaitNanos < SLOW_MEMORY_NANOS;
    }

    private boolean hasSlowCalls(long nowNanos) {
        return nowNanos - slowEndedNanos < SLOW_MEMORY_NANOS;
    }

    void ended(long tookNanos, long nowNanos) {
        if (tookNanos >= slowNanos) {
            slowEndedNanos = nowNanos;
        }
    }

    double cpuWaitShare() {
        return share;
    }

    /** All that this thread has waited for a CPU, in nanoseconds; negative if that is unknown. */
    long readCpuWait() {
        return threadsWait.getAsLong();
    }

    long readCpuWaitIfDue(long nowNanos) {
        return hasSlowCalls(nowNanos) && !Thread.currentThread().isVirtual() && takeTurn(nowNanos)
                ? readCpuWait()
                : UNKNOWN;
    }

    private boolean takeTurn(long nowNanos) {
        return nextTurn.get() - nowNanos <= 0
                && nextTurn.getAndUpdate(next -> nowNanos - Math.min(SAVED_NANOS, nowNanos - next) + TURN_NANOS)
                                - nowNanos
                        <= 0;
    }

    /** A stream, since a channel would fail on a thread that is interrupted. */
    static long waitOfThisThread() {
        try (InputStream in = new FileInputStream("/proc/thread-self/schedstat")) {
            byte[] line = new byte[64];
            return ThreadGauge.waitIn(new String(line, 0, Math.max(0, in.read(line)), US_ASCII));
        } catch (IOException _) {
            return UNKNOWN;
        }
    }
}
