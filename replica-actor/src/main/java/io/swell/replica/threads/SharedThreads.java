package io.swell.replica.threads;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads that the pools of a node borrow, each for a {@link Stint}: until that pool has no task left. So a node needs as many threads
 * as work or block at once, however many deployments it has.
 *
 * <p>A stint gets an idle thread, or else a new one. It waits only while {@link #FEW} brief ones run, since those end sooner than a thread
 * starts. So a thread that blocks or computes holds up no other pool. Each blocked one allows a further brief one, so that the threads for a
 * burst of blocking tasks double at each look. A pool's first thread goes before the further ones of all pools, of
 * which a burst asks for hundreds.
 *
 * <p>When a pool closes, all threads end that it has ever had, so that its thread-local values go.
 */
public final class SharedThreads {

    /** As many as Akka's default dispatcher has. */
    static final int FEW = Math.max(8, Runtime.getRuntime().availableProcessors());

    /** {@link #FEW} idle threads wait so long for a stint. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The others wait so long. */
    private static final long SURPLUS_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** After the system has refused a thread. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * A start blocks until the new thread has had a CPU. The caller must not wait for that: it may be the one thread that receives all
     * messages from other nodes.
     */
    private static final ScheduledThreadPoolExecutor STARTERS = starters();

    /** One pool's use of the threads. */
    final class Borrower {
        private final String name;
        private final LongConsumer arrives;
        private final Runnable work;
        private final Set<Worker> used = Collections.newSetFromMap(new WeakHashMap<>(2));
        private boolean isClosed;

        /**
         * @param name of a thread that it has, before the thread's number
         * @param arrives runs on each thread that is new or comes from another pool, with the nanoseconds that the pool has waited for it
         */
        Borrower(String name, LongConsumer arrives, Runnable work) {
            this.name = name;
            this.arrives = arrives;
            this.work = work;
        }

        /** Has a thread do the pool's work. */
        void borrow(boolean isFirst) {
            Stint stint = new Stint(this, isFirst);
            Worker woken;
            int missing = 0;
            synchronized (lock) {
                woken = takeIdle(this);
                if (woken == null) {
                    (isFirst ? firsts : furthers).add(stint);
                    lastQueued = this;
                    missing = isLookPlanned ? 0 : reserveStarts();
                } else {
                    woken.take(stint);
                }
            }
            if (woken != null) {
                LockSupport.unpark(woken.thread);
            }
            start(missing);
        }

        /** Stints still run afterwards. */
        void close() {
            synchronized (lock) {
                isClosed = true;
                for (Worker each : used) {
                    each.isRetired = true;
                    if (each.stint == null && idle.remove(each)) {
                        LockSupport.unpark(each.thread);
                    }
                }
                used.clear();
            }
        }

        void interrupt() {
            synchronized (lock) {
                workers.stream()
                        .filter(each -> each.stint != null && each.latest == this)
                        .forEach(each -> each.thread.interrupt());
            }
        }
    }

    /** To be created on its thread. */
    private final class Worker {
        final Thread thread = Thread.currentThread();
        final String number =
                thread.getName().substring(Math.max(0, thread.getName().lastIndexOf('-')));

        /** Null between two stints. */
        volatile @Nullable Stint stint;

        // Under the lock.
        boolean isRetired;

        /** The pool of its present or last stint. */
        @Nullable
        Borrower latest;

        /** Needs the lock. */
        void take(Stint next) {
            if (next.pool != latest) {
                latest = next.pool;
                endWith(next.pool);
            }
            stint = next;
        }

        /** Needs the lock. */
        void endWith(Borrower pool) {
            if (pool.isClosed) {
                isRetired = true;
            } else {
                pool.used.add(this);
            }
        }

        void live() {
            Borrower before = null;
            for (Stint own = stint == null ? next() : stint; own != null; own = next()) {
                if (own.pool != before) {
                    before = own.pool;
                    thread.setName(own.pool.name + number);
                    own.pool.arrives.accept(own.waitedNanos());
                }
                own.begin();
                own.pool.work.run();
                own.end();
            }
        }

        /** Waits for its next stint; null if the thread is to end. */
        private @Nullable Stint next() {
            synchronized (lock) {
                stint = null;
                Thread.interrupted(); // it was meant for the pool before
                Stint queued = isRetired ? null : nextQueued();
                if (queued != null) {
                    take(queued);
                }
                if (queued != null || isRetired) {
                    return queued;
                }
                idle.addFirst(this);
            }
            return awaitStint();
        }

        private @Nullable Stint awaitStint() {
            long beganNanos = System.nanoTime();
            while (true) {
                LockSupport.parkNanos(this, SURPLUS_NANOS);
                if (stint != null) {
                    return stint;
                }
                synchronized (lock) {
                    if (stint != null) {
                        return stint;
                    }
                    Thread.interrupted(); // or it would not park again
                    if (isRetired
                            || System.nanoTime() - beganNanos >= (idle.size() > FEW ? SURPLUS_NANOS : IDLE_NANOS)) {
                        idle.removeLastOccurrence(this);
                        return null;
                    }
                }
            }
        }
    }

    private final ThreadFactory factory;
    private final Object lock = new Object();
    private final Set<Worker> workers = new HashSet<>();

    /** The latest first, so that the others can end. Empty while a stint waits. */
    private final Deque<Worker> idle = new ArrayDeque<>();

    private final Queue<Stint> firsts = new ArrayDeque<>();
    private final Queue<Stint> furthers = new ArrayDeque<>();
    private @Nullable Borrower lastQueued;

    /** Counts the new threads that are ordered, but take no stints yet. */
    private int starting;

    /** Has a permit for each ordered thread that is not created yet. */
    private final Semaphore unstarted = new Semaphore(0);

    private boolean isLookPlanned;

    public SharedThreads(ThreadFactory factory) {
        this.factory = factory;
    }

    private static ScheduledThreadPoolExecutor starters() {
        ScheduledThreadPoolExecutor starters = new ScheduledThreadPoolExecutor(2, life -> {
            Thread thread = new Thread(null, life, "swell-thread-starter", 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(null); // or Tomcat reports a leak if it stops meanwhile
            return thread;
        });
        starters.setKeepAliveTime(SURPLUS_NANOS, TimeUnit.NANOSECONDS);
        starters.allowCoreThreadTimeOut(true);
        return starters;
    }

    /** For a short task that needs no thread of a pool. */
    static void later(Runnable task, long nanos) {
        var _ = STARTERS.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** Needs the lock. */
    private @Nullable Stint nextQueued() {
        return (firsts.isEmpty() ? furthers : firsts).poll();
    }

    /** Prefers a thread that the pool had last, since a move costs some microseconds. Needs the lock. */
    private @Nullable Worker takeIdle(Borrower pool) {
        Iterator<Worker> latestFirst = idle.iterator();
        for (int i = 0; i < FEW && latestFirst.hasNext(); i++) {
            Worker each = latestFirst.next();
            if (each.latest == pool) {
                latestFirst.remove();
                return each;
            }
        }
        return idle.poll();
    }

    /** Returns how many threads the caller must {@link #start}. Looks again later if stints wait. Needs the lock. */
    private int reserveStarts() {
        int waiting = firsts.size() + furthers.size() - starting;
        if (waiting <= 0) {
            return 0;
        }
        long nowNanos = System.nanoTime();
        int room = FEW - starting;
        int roomForFirsts = room;
        for (Worker each : workers) {
            Stint stint = each.stint;
            Stint.Kind kind = stint == null ? null : stint.kind(each.thread, nowNanos);
            if (kind == Stint.Kind.BLOCKED) {
                room++;
            } else if (stint != null && kind == Stint.Kind.BRIEF) {
                room--;
                roomForFirsts -= stint.isFirst ? 1 : 0;
            }
        }
        int forAll = Math.min(waiting, room);
        int forFirsts = Math.min(firsts.size() - starting, roomForFirsts);
        int missing = Math.max(0, Math.max(forAll, forFirsts));
        starting += missing;
        if (missing < waiting) {
            planLook(Stint.BRIEF_NANOS / 2);
        }
        return missing;
    }

    /** Needs the lock. */
    private void planLook(long nanos) {
        if (!isLookPlanned) {
            isLookPlanned = true;
            later(this::look, nanos);
        }
    }

    private void look() {
        int missing;
        synchronized (lock) {
            isLookPlanned = false;
            missing = reserveStarts();
        }
        start(missing);
    }

    private void start(int threads) {
        if (threads > 0) {
            unstarted.release(threads);
            STARTERS.execute(this::startAll);
        }
    }

    /** New threads help, since a start takes milliseconds on busy CPUs. If the system has no more, those that there are run all stints. */
    private void startAll() {
        while (unstarted.tryAcquire()) {
            try {
                factory.newThread(this::live).start();
            } catch (OutOfMemoryError noThread) {
                synchronized (lock) {
                    starting -= 1 + unstarted.drainPermits();
                    planLook(RETRY_NANOS);
                }
            }
        }
    }

    private void live() {
        startAll();
        Worker own = new Worker();
        synchronized (lock) {
            starting--;
            workers.add(own);
            Stint queued = nextQueued();
            if (queued == null) { // another thread was quicker; this one must not outlast all pools
                own.endWith(Objects.requireNonNull(lastQueued));
            } else {
                own.take(queued);
            }
        }
        try {
            own.live();
        } finally {
            synchronized (lock) {
                workers.remove(own);
            }
        }
    }
}
