package io.swell.replica.threads;

import akka.dispatch.TaskInvocation;
import io.swell.shared.trace.ThreadContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool for tasks that may block. A thread runs short tasks one after the other, since waking a second one takes longer
 * than they do. Another thread is started, up to a limit, if queued tasks would probably wait longer than that, or if
 * one has waited for a millisecond because something blocks. {@link CachedThreads} says when threads end.
 *
 * <p>Unlimited tasks neither count towards the limit nor wait because of it.
 */
public final class ThreadsOnDemand extends AbstractExecutorService {

    /** About the time until a woken thread runs. */
    private static final long WAKING_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    /** After this time, threads that still run the same tasks are believed to block. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The same if a further thread must be started in a crowded JVM. That costs more than most calls, and a busy CPU delays any task for milliseconds. */
    private static final long SCARCE_PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long LONGEST_GUESS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A task's share in the average is one in this many. */
    private static final int AVERAGED = 8;

    private static final ThreadLocal<ThreadsOnDemand> CURRENT = new ThreadLocal<>();

    private final int most;
    private volatile IntSupplier further = () -> 0;
    private final CachedThreads threads;

    private final Runnable worker = this::work;

    private final Runnable watcher = this::watch;

    /** Stands in for the watcher while threads are scarce, so that a deployment with few and short calls needs only one. */
    private final Runnable timer = this::startIfStillWaiting;

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Queue<Runnable> waitingUnlimited = new ArrayDeque<>();
    /** Threads that run tasks, or are about to. */
    private int busy;

    private int runningLimited;
    private int runningUnlimited;
    /** Whether one more thread waits to see if the busy ones go on. */
    private boolean isWatched;

    private long taken;
    private long takenBeforeWatch;
    /** How long tasks take, on average. */
    private long typicalNanos;

    public ThreadsOnDemand(int most, ThreadFactory factory) {
        this.most = most;
        this.threads = new CachedThreads(life -> factory.newThread(() -> {
            CURRENT.set(this);
            life.run();
        }));
    }

    /** The number is asked for each time that the limit is checked. */
    public void raiseLimitBy(IntSupplier threadCount) {
        further = threadCount;
    }

    private long limit() {
        return (long) most + further.getAsInt();
    }

    /** The pool of this thread; null for none. */
    static @Nullable ThreadsOnDemand current() {
        return CURRENT.get();
    }

    @Override
    public void execute(Runnable task) {
        add(withContext(task), waiting);
    }

    /** Agents do this only for pools that they know. A mailbox gets no context, since each of its messages has its own. */
    private static Runnable withContext(Runnable task) {
        ThreadContext context = task instanceof TaskInvocation ? ThreadContext.current() : ThreadContext.NONE;
        return context.equals(ThreadContext.NONE) ? task : () -> context.run(task);
    }

    void executeUnlimited(Runnable task) {
        add(task, waitingUnlimited);
    }

    private void add(Runnable task, Queue<Runnable> queue) {
        if (isShutdown()) {
            throw new RejectedExecutionException("the pool has been shut down");
        }
        Runnable missing;
        synchronized (waiting) {
            queue.add(task);
            missing = missingThread();
        }
        if (!start(missing)) {
            synchronized (waiting) {
                if (busy == 0 && queue.remove(task)) {
                    throw new RejectedExecutionException("the system has no thread for it");
                }
            }
        }
    }

    /** The thread that queued tasks need in addition to those there are; null for none. Needs the lock. */
    private @Nullable Runnable missingThread() {
        boolean isAtLimit = busy - runningUnlimited + (isWatched ? 1 : 0) >= limit();
        int tasks = waitingUnlimited.size() + (isAtLimit ? 0 : waiting.size());
        if (tasks == 0) {
            return null;
        }
        boolean isScarce = threads.isScarceBeyond(busy);
        if (busy == 0 || tasks * typicalNanos > busy * (isScarce ? SCARCE_PATIENCE_NANOS : WAKING_NANOS)) {
            busy++;
            return worker;
        }
        if (isWatched) {
            return null;
        }
        isWatched = true;
        takenBeforeWatch = taken;
        return isScarce ? timer : watcher;
    }

    /** Returns false if the system has no more threads: then those that are busy run all tasks. */
    private boolean start(@Nullable Runnable missing) {
        try {
            if (missing == timer) {
                CachedThreads.later(timer, SCARCE_PATIENCE_NANOS);
            } else if (missing != null) {
                threads.execute(missing);
            }
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            synchronized (waiting) {
                if (missing == worker) {
                    busy--;
                } else {
                    isWatched = false;
                }
            }
            return false;
        }
    }

    private void watch() {
        synchronized (waiting) {
            takenBeforeWatch = taken;
        }
        LockSupport.parkNanos(PATIENCE_NANOS);
        if (needsWorkerAfterWatch(PATIENCE_NANOS)) {
            work();
        }
    }

    private void startIfStillWaiting() {
        synchronized (waiting) {
            // A worker that has not begun lacks a CPU, as another would. It looks at the queue with its first task.
            if (busy > runningLimited + runningUnlimited) {
                isWatched = false;
                return;
            }
            // The estimate doubles while all threads block, or half of a burst would start one task at a time.
            long blockedNanos = Math.max(SCARCE_PATIENCE_NANOS, Math.min(LONGEST_GUESS_NANOS, 2 * typicalNanos));
            if (!needsWorkerAfterWatch(blockedNanos)) {
                return;
            }
        }
        start(worker);
    }

    /** @param blockedNanos how long tasks are believed to take if none was taken meanwhile */
    private boolean needsWorkerAfterWatch(long blockedNanos) {
        synchronized (waiting) {
            isWatched = false;
            if (waiting.isEmpty() && waitingUnlimited.isEmpty()) {
                return false;
            }
            if (taken == takenBeforeWatch) {
                typicalNanos = Math.max(typicalNanos, blockedNanos);
            }
            busy++;
            return true;
        }
    }

    /** An agent would give all tasks of a thread the context of the one that has woken it. */
    private void work() {
        ThreadContext.NONE.run(this::runTasks);
    }

    private void runTasks() {
        Queue<Runnable> source = null;
        long tookNanos = 0;
        while (true) {
            Runnable task;
            Runnable missing;
            synchronized (waiting) {
                if (source != null) {
                    countRunning(source, -1);
                    typicalNanos += (tookNanos - typicalNanos) / AVERAGED;
                }
                source = waitingUnlimited.isEmpty() && runningLimited < limit() ? waiting : waitingUnlimited;
                task = source.poll();
                if (task == null) {
                    busy--;
                    return;
                }
                countRunning(source, 1);
                taken++;
                missing = missingThread();
            }
            start(missing);
            tookNanos = run(task);
        }
    }

    @SuppressWarnings({"ReferenceEquality", "UndefinedEquals"})
    private void countRunning(Queue<Runnable> source, int change) {
        if (source == waiting) {
            runningLimited += change;
        } else {
            runningUnlimited += change;
        }
    }

    /** Returns how long the task took. */
    private static long run(Runnable task) {
        long began = System.nanoTime();
        try {
            task.run();
        } catch (Throwable e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
        return System.nanoTime() - began;
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        synchronized (waiting) {
            threads.shutdownNow(); // with the lock, since interrupted threads would take the next tasks
            List<Runnable> neverBegun = new ArrayList<>(waiting);
            neverBegun.addAll(waitingUnlimited);
            waiting.clear();
            waitingUnlimited.clear();
            return neverBegun;
        }
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return threads.awaitTermination(timeout, unit);
    }
}
