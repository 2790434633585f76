package io.swell.replica.processors;

import io.swell.shared.measure.PoolGauge;
import io.swell.shared.measure.SizedPool;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What one call of a replica, or one request of a server, waits for on its node: a slot or thread, a CPU, connections, the garbage
 * collector, and the waits of its nested calls. The call is late if the sum exceeds {@code slo.wait}. Thread-safe.
 *
 * <p>Linux counts the wait for a CPU for each thread, so that is read before and after the call's code. Where no reading is taken, the
 * call is charged the share of their time that all calls of its {@link WaitGauge} have lately waited. The wait for a connection is the
 * pool's own time if it tells one, and otherwise what {@link PoolWatch} sees in the thread's stack.
 */
public final class CallWaits {

    /** A shorter wait is worth neither a reading nor its bytes in the answer. */
    public static final long NOTABLE_NANOS = 1_000_000;

    private static final Map<Thread, Span> RUNNING = new ConcurrentHashMap<>();

    /** A time during which one thread runs code of the call. */
    final class Span {
        final Thread thread = Thread.currentThread();
        private final long enteredNanos;
        private final long cpuWaitBefore;
        private long lookedNanos;

        /** The wait that the latest looks in a row have seen, which the pool's own time may yet replace. */
        private long seenNanos;

        private volatile boolean isInPool;

        private Span(long enteredNanos, long cpuWaitBefore) {
            this.enteredNanos = enteredNanos;
            this.cpuWaitBefore = cpuWaitBefore;
            this.lookedNanos = enteredNanos - PoolWatch.CLOSE_NANOS / 2; // for the part of a wait after the last look
        }

        private CallWaits call() {
            return CallWaits.this;
        }

        WaitGauge gauge() {
            return gauge;
        }

        boolean isInPool() {
            return isInPool;
        }

        /** @param nowNanos just before the stack was read */
        void looked(boolean waits, long nowNanos) {
            synchronized (CallWaits.this) {
                if (nowNanos - lookedNanos <= 0 || RUNNING.get(thread) != this) {
                    return; // it has got its connection meanwhile
                }
                if (waits) {
                    seenNanos += nowNanos - lookedNanos;
                    isInPool = true;
                } else {
                    keepSeenWait(nowNanos);
                }
                lookedNanos = nowNanos;
            }
        }

        private void keepSeenWait(long nowNanos) {
            if (isInPool) {
                connectionNanos += seenNanos;
                seenNanos = 0;
                isInPool = false;
                gauge.waitedAtUntimedPool(nowNanos);
            }
        }
    }

    /** Is told which threads work on a call, on those threads. */
    public interface Threads {

        /** Another thread will enter. */
        void handedOn();

        void entered(long nowNanos);

        void left(long nowNanos);
    }

    private volatile @Nullable Threads threads;
    private final WaitGauge gauge;
    private final long begunNanos;
    private final long queuedNanos;
    private long slotNanos;
    private long cpuNanos;
    private long connectionNanos;
    private long nestedNanos;
    private long nestedUntilNanos;

    /** On threads whose wait for a CPU was not read. */
    private long unreadNanos;

    private boolean areThreadsKnown;
    private @Nullable Span latest;
    private boolean hasEnded;
    private @Nullable Map<SizedPool, Long> heldNanos;

    CallWaits(WaitGauge gauge, long begunNanos, long queuedNanos) {
        this.gauge = gauge;
        this.begunNanos = begunNanos;
        this.nestedUntilNanos = begunNanos;
        this.queuedNanos = queuedNanos;
    }

    /** Of the call that this thread works on. */
    public static @Nullable CallWaits current() {
        Span span = RUNNING.get(Thread.currentThread());
        return span == null ? null : span.call();
    }

    static List<Span> running() {
        RUNNING.keySet().removeIf(thread -> !thread.isAlive());
        return List.copyOf(RUNNING.values());
    }

    /** A pool has timed this thread's wait for a connection, which has just ended. Returns the call that has waited. */
    public static @Nullable CallWaits gotConnectionAfter(long nanos) {
        Span span = RUNNING.get(Thread.currentThread());
        if (span == null) {
            return null;
        }
        span.call().timed(span, nanos, System.nanoTime());
        return span.call();
    }

    private synchronized void timed(Span span, long nanos, long nowNanos) {
        if (nowNanos - span.lookedNanos > nanos + WaitGauge.SLOW_NANOS) {
            span.keepSeenWait(nowNanos); // that was an earlier wait
        }
        span.seenNanos = 0;
        span.isInPool = false;
        span.lookedNanos = nowNanos;
        connectionNanos += nanos;
    }

    /** Its wait before it began. */
    public long queuedNanos() {
        return queuedNanos;
    }

    /** Whether no thread runs its code now. */
    public synchronized boolean hasNoThread() {
        return latest == null;
    }

    public boolean belongsTo(WaitGauge other) {
        return gauge == other;
    }

    /** It has waited for its turn, or for a thread of an executor. */
    public synchronized void waitedForSlot(long nanos) {
        slotNanos += nanos;
    }

    /** Another thread has waited for a connection on its behalf. */
    public synchronized void waitedForConnection(long nanos) {
        connectionNanos += nanos;
    }

    /** A nested call has waited from its beginning on. The waits of parallel calls overlap, and count once. */
    public synchronized void waitedForCall(long beganNanos, long nanos) {
        long more = Math.min(nanos, beganNanos + nanos - nestedUntilNanos);
        if (more > 0) {
            nestedNanos += more;
            nestedUntilNanos = beganNanos + nanos;
        }
    }

    public synchronized long nestedNanos() {
        return nestedNanos;
    }

    /** A server's request has returned a connection. Its route may be known only at its end. */
    public synchronized void held(SizedPool pool, long nanos) {
        if (heldNanos == null) {
            heldNanos = new HashMap<>(2);
        }
        heldNanos.merge(pool, nanos, Long::sum);
    }

    /** Passes on what it has {@link #held}. */
    public synchronized void tellHolds(PoolGauge pools, String route) {
        if (heldNanos != null) {
            heldNanos.forEach((pool, nanos) -> pools.held(pool, route, nanos));
        }
    }

    /** It has waited for its thread to start. That is where a virtual thread waits for a CPU. */
    public synchronized void handedOver(long nanos) {
        cpuNanos += nanos;
    }

    /** This thread begins to run its code. */
    public void enter(long nowNanos) {
        Span span = new Span(nowNanos, gauge.readCpuWaitIfDue(nowNanos));
        RUNNING.put(span.thread, span);
        synchronized (this) {
            latest = span;
        }
        Threads told = threads;
        if (told != null) {
            told.entered(nowNanos);
        }
    }

    /** To be called before the first thread enters. */
    public void tell(Threads listener) {
        threads = listener;
    }

    /** To be called before the call is given to another thread, which will {@link #enter} it. */
    public void handOn() {
        Threads told = threads;
        if (told != null) {
            told.handedOn();
        }
    }

    /**
     * This thread leaves its code. Returns false if it had not entered.
     *
     * @param isAll whether no other thread computes for the call
     */
    public boolean leave(boolean isAll, long nowNanos) {
        Threads told = threads;
        if (told != null) {
            told.left(nowNanos);
        }
        Span span = RUNNING.get(Thread.currentThread());
        if (span == null || span.call() != this) {
            return false;
        }
        RUNNING.remove(span.thread);
        long spent = nowNanos - span.enteredNanos;
        long after = span.cpuWaitBefore < 0 || spent < NOTABLE_NANOS ? -1 : gauge.readCpuWait();
        synchronized (this) {
            span.keepSeenWait(nowNanos);
            cpuNanos += after < 0 ? 0 : after - span.cpuWaitBefore;
            unreadNanos += after < 0 ? spent : 0;
            areThreadsKnown |= isAll;
            latest = latest == span ? null : latest;
        }
        return true;
    }

    /** Whether it goes on without its thread, or that thread is parked at a future or a latch. */
    public synchronized boolean awaitsOtherThreads() {
        if (hasEnded || latest == null) {
            return !hasEnded;
        }
        Object blocker = LockSupport.getBlocker(latest.thread);
        Class<?> owner = blocker == null ? Object.class : blocker.getClass().getNestHost();
        return Future.class.isAssignableFrom(owner) || owner == CountDownLatch.class;
    }

    public synchronized boolean hasEnded() {
        return hasEnded;
    }

    /** Returns its whole wait on this node. */
    public synchronized long end(long nowNanos) {
        hasEnded = true;
        long tookNanos = nowNanos - begunNanos;
        gauge.ended(queuedNanos + tookNanos, nowNanos);
        long unread = (areThreadsKnown ? unreadNanos : tookNanos - slotNanos) - connectionNanos - nestedNanos;
        long forCpu = Math.max(cpuNanos, (long) (gauge.cpuWaitShare() * (double) unread));
        // The clocks of slots and pools run on during a pause.
        long held = Math.max(
                slotNanos + connectionNanos + nestedNanos,
                gauge.pauses(nowNanos).waitBetween(begunNanos, nowNanos));
        long waited = queuedNanos + Math.min(tookNanos, held + forCpu);
        return waited < NOTABLE_NANOS ? 0 : waited;
    }
}
