package io.swell.replica.threads;

import akka.dispatch.Mailbox;
import akka.dispatch.TaskInvocation;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.trace.ThreadContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A pool for tasks that may block. A thread runs short tasks one after the other, since waking a second one takes longer
 * than they do. Another thread is borrowed, up to a limit, if queued tasks would probably wait longer than that, or if
 * one has waited for a millisecond because something blocks. The threads are {@link SharedThreads}.
 *
 * <p>Unlimited tasks neither count towards the limit nor wait because of it.
 */
public final class ThreadsOnDemand extends AbstractExecutorService implements DefaultThreads.Borrower {

    /** The message queue of an actor that may run on Akka's default dispatcher while it is quick. */
    public interface Guest {

        /** Has {@link DefaultThreads} run its mailbox, if it is quick now. Returns whether they do. */
        boolean borrow(Runnable mailbox, DefaultThreads.Borrower pool);

        /** Its mailbox is about to run on this thread. */
        void isLent();
    }

    /** About the time until a woken thread runs. */
    private static final long WAKING_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    /** After this time, threads that still run the same tasks are believed to block. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LONGEST_GUESS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A task's share in the average is one in this many. */
    private static final int AVERAGED = 8;

    /** What queued tasks need beside the threads that are busy. */
    private enum Need {
        NOTHING,
        WATCH,
        FIRST_THREAD,
        FURTHER_THREAD
    }

    private static final ThreadLocal<@Nullable ThreadsOnDemand> CURRENT = new ThreadLocal<>();

    private final int most;
    private volatile IntSupplier further = () -> 0;

    /** Null while it borrows no thread from Akka. */
    private volatile @Nullable LongConsumer lentFor;

    private final String name;
    private volatile SharedThreads.Borrower threads;
    private volatile boolean isShutdown;

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Queue<Runnable> waitingUnlimited = new ArrayDeque<>();
    /** Threads that run tasks, or are about to. */
    private int busy;

    private int runningLimited;
    private int runningUnlimited;
    /** Whether a timer will look if the busy threads go on. */
    private boolean isWatched;

    private long taken;
    private long takenBeforeWatch;
    /** How long tasks take, on average. */
    private long typicalNanos;

    /** @param name of its threads, before their numbers */
    public ThreadsOnDemand(int most, String name, ThreadFactory factory) {
        this.most = most;
        this.name = name;
        this.threads = new SharedThreads(factory).new Borrower(name, waking -> {}, this::work);
    }

    /**
     * Uses these threads instead of the factory's. To be called before the first task.
     *
     * @param arrives runs on each thread that is new or comes from another pool, with the nanoseconds that this one has waited for it
     */
    public void borrowFrom(SharedThreads shared, LongConsumer arrives) {
        threads = shared.new Borrower(name, arrives, this::work);
    }

    /** Lets {@link Guest}s run on Akka's threads. After each run, that thread tells the listener how many nanoseconds it took. */
    public void lendToGuests(LongConsumer listener) {
        lentFor = listener;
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
        Guest guest = lentFor == null ? null : guestOf(task);
        if (guest == null || !guest.borrow(task, this)) {
            runOnOwnThread(task);
        }
    }

    private static @Nullable Guest guestOf(Runnable task) {
        return task instanceof Mailbox mailbox && mailbox.messageQueue() instanceof Guest guest ? guest : null;
    }

    @Override
    public void runOnOwnThread(Runnable task) {
        add(withContext(task), waiting);
    }

    @Override
    public void runLent(Runnable mailbox) {
        Objects.requireNonNull(guestOf(mailbox)).isLent();
        ThreadsOnDemand before = CURRENT.get();
        CURRENT.set(this);
        try {
            Objects.requireNonNull(lentFor).accept(run(mailbox));
        } finally {
            CURRENT.set(before);
        }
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
        Need need;
        synchronized (waiting) {
            queue.add(task);
            need = need();
        }
        meet(need);
    }

    /** The caller must {@link #meet} it. Needs the lock. */
    private Need need() {
        int tasks = startableTasks();
        if (tasks == 0) {
            return Need.NOTHING;
        }
        if (busy == 0 || tasks * typicalNanos > busy * WAKING_NANOS) {
            return busy++ == 0 ? Need.FIRST_THREAD : Need.FURTHER_THREAD;
        }
        if (isWatched) {
            return Need.NOTHING;
        }
        isWatched = true;
        takenBeforeWatch = taken;
        return Need.WATCH;
    }

    /** The queued tasks that a further thread could begin. Needs the lock. */
    private int startableTasks() {
        return waitingUnlimited.size() + (busy - runningUnlimited >= limit() ? 0 : waiting.size());
    }

    private void meet(Need need) {
        if (need == Need.WATCH) {
            SharedThreads.later(this::borrowIfStillWaiting, PATIENCE_NANOS);
        } else if (need != Need.NOTHING) {
            threads.borrow(need == Need.FIRST_THREAD);
        }
    }

    private void borrowIfStillWaiting() {
        synchronized (waiting) {
            isWatched = false;
            // A thread that has not begun lacks a CPU, as another would. It looks at the queue with its first task.
            if (startableTasks() == 0 || busy > runningLimited + runningUnlimited) {
                return;
            }
            if (taken == takenBeforeWatch) {
                // The estimate doubles while all threads block, or half of a burst would start one task at a time.
                typicalNanos = Math.clamp(2 * typicalNanos, PATIENCE_NANOS, LONGEST_GUESS_NANOS);
            }
            busy++;
        }
        meet(Need.FURTHER_THREAD);
    }

    /** An agent would give all tasks of a thread the context of the one that has woken it. */
    private void work() {
        CURRENT.set(this);
        try {
            ThreadContext.NONE.run(this::runTasks);
        } finally {
            CURRENT.set(null);
        }
    }

    private void runTasks() {
        Queue<Runnable> source = null;
        long tookNanos = 0;
        while (true) {
            Runnable task;
            Need need;
            synchronized (waiting) {
                if (source != null) {
                    countRunning(source, -1);
                    typicalNanos += (tookNanos - typicalNanos) / AVERAGED;
                }
                source = waitingUnlimited.isEmpty() && runningLimited < limit() ? waiting : waitingUnlimited;
                task = source.poll();
                if (task == null) {
                    busy--;
                    if (isShutdown) {
                        waiting.notifyAll();
                    }
                    return;
                }
                countRunning(source, 1);
                taken++;
                need = need();
            }
            meet(need);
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
        synchronized (waiting) {
            isShutdown = true;
            waiting.notifyAll();
        }
        threads.close();
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        synchronized (waiting) {
            threads.interrupt(); // with the lock, since interrupted threads would take the next tasks
            List<Runnable> neverBegun = new ArrayList<>(waiting);
            neverBegun.addAll(waitingUnlimited);
            waiting.clear();
            waitingUnlimited.clear();
            return neverBegun;
        }
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        synchronized (waiting) {
            return isShutdown && busy == 0;
        }
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long endNanos = System.nanoTime() + unit.toNanos(timeout);
        synchronized (waiting) {
            while (!isTerminated() && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(waiting, endNanos - System.nanoTime());
            }
            return isTerminated();
        }
    }
}
