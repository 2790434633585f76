package io.swell.shared.threads;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.Scheduler;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Runs Swell's tasks on the threads of Akka's default dispatcher, without depending on them. A task costs least there, since its sender and
 * its receiver mostly run there too, and no thread must be woken. But the program may keep those threads from it: they may all block, and
 * they take no task from outside while each has an actor that keeps sending itself messages. So a task that has not begun after two ticks
 * of Akka's scheduler runs elsewhere. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class DefaultThreads implements Extension, Executor {

    /** The dispatcher of Swell's own actors. */
    public static final String DISPATCHER = "akka.actor.swell-dispatcher";

    /** If this dispatcher is configured, it takes the place of the default one, which is then too small for code that may block. */
    public static final String CALLERS = "akka.actor.swell-callers-dispatcher";

    /** The scheduler rounds it up to its tick, of 10 ms by default. */
    private static final Duration NEXT_TICK = Duration.ofMillis(1);

    /** Loans may have this part of the threads, so that the dispatcher goes on if all of them block. */
    private static final int LENT_DIVISOR = 4;

    private static final ExecutionContext SCHEDULERS_THREAD = ExecutionContext.fromExecutor(Runnable::run);
    private static final ThreadFactory SPARE_THREADS =
            Thread.ofVirtual().name("swell-spare-", 0).factory();

    private static final AbstractExtensionId<DefaultThreads> ID = new AbstractExtensionId<>() {
        @Override
        public DefaultThreads createExtension(ExtendedActorSystem system) {
            return new DefaultThreads(system);
        }
    };

    /** Work that runs once, on whichever thread claims it first. */
    private abstract static class Watched extends AtomicReference<@Nullable Runnable> implements Runnable {
        private static final long serialVersionUID = 1;

        Watched(Runnable work) {
            super(work);
        }

        final @Nullable Runnable claim() {
            return getAndSet(null);
        }

        /** On the scheduler's thread. Returns whether it needs another look. */
        abstract boolean look(boolean isLate);
    }

    @SuppressWarnings("serial") // never serialized
    private final class Task extends Watched {

        Task(Runnable work) {
            super(work);
        }

        @Override
        public void run() {
            Runnable work = claim();
            if (work == null) {
                overtaken.decrementAndGet();
            } else {
                work.run();
            }
        }

        @Override
        boolean look(boolean isLate) {
            Runnable work = isLate ? claim() : null;
            if (work != null) {
                overtaken.incrementAndGet();
                SPARE_THREADS.newThread(work).start();
            }
            return get() != null;
        }
    }

    @SuppressWarnings("serial") // never serialized
    private final class Loan extends Watched {
        private final Borrower borrower;
        private volatile boolean isRunning;

        Loan(Runnable work, Borrower borrower) {
            super(work);
            this.borrower = borrower;
        }

        @Override
        public void run() {
            isRunning = true;
            Runnable work = claim();
            try {
                if (work != null && loans.tryAcquire()) {
                    runLent(work);
                } else if (work != null) {
                    borrower.runOnOwnThread(work);
                }
            } finally {
                isRunning = false;
            }
        }

        private void runLent(Runnable work) {
            try {
                borrower.runLent(work);
            } finally {
                loans.release();
            }
        }

        /** Tasks behind a lazy one have woken no thread either, so one is woken for them in case the loan blocks. */
        @Override
        boolean look(boolean isLate) {
            Runnable work = isLate ? claim() : null;
            if (work != null) {
                borrower.runOnOwnThread(work);
            }
            boolean waits = get() != null;
            if (waits || work != null || isRunning) {
                offer(() -> {});
            }
            return waits;
        }
    }

    /** The pool of a deployment. */
    public interface Borrower {
        void runLent(Runnable work);

        void runOnOwnThread(Runnable work);
    }

    private final Scheduler scheduler;
    private final Executor threads;
    private final Queue<Watched> fresh = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isLookPlanned = new AtomicBoolean();
    private final AtomicBoolean isLenderAsked = new AtomicBoolean();
    private final Semaphore loans = new Semaphore(0);

    /** The tasks that run elsewhere, and that the dispatcher has not reached yet. While there is one, new tasks do not wait for it. */
    private final AtomicInteger overtaken = new AtomicInteger();

    /** Those that were open at the last look. The scheduler's thread only. */
    private List<Watched> older = List.of();

    /** Null until it is known, and if the dispatcher lends no thread. */
    private volatile @Nullable ForkJoinPool lender;

    private DefaultThreads(ExtendedActorSystem system) {
        this.scheduler = system.scheduler();
        this.threads = system.settings().config().hasPath(CALLERS)
                ? system.dispatchers().lookup(CALLERS)
                : system.dispatcher();
    }

    public static DefaultThreads of(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** For one of Swell's own actors. */
    public static Props props() {
        return DispatcherSelector.fromConfig(DISPATCHER);
    }

    /** For the timers and futures of Swell itself. */
    public static ExecutionContextExecutor context(ClassicActorSystemProvider system) {
        return ExecutionContext.fromExecutor(of(system));
    }

    @Override
    public void execute(Runnable work) {
        if (overtaken.get() > 0) {
            SPARE_THREADS.newThread(work).start();
            return;
        }
        Task task = new Task(work);
        offer(task);
        watch(task);
    }

    /** A fork-join pool whose queue is broken refuses tasks for good; see {@link FreshTasks}. They then run elsewhere, like late ones. */
    private void offer(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException _) {
            // The next look finds it.
        }
    }

    /**
     * Lends a thread for a short task, if the caller is on one of them. Returns whether it has taken the task.
     *
     * @param isLazy whether the task should wait for the caller's thread, which is sooner free than another one is awake
     */
    public boolean lend(Runnable work, Borrower borrower, boolean isLazy) {
        if (!(Thread.currentThread() instanceof ForkJoinWorkerThread caller)) {
            return false;
        }
        ForkJoinPool pool = lender;
        if (caller.getPool() != pool) {
            if (pool == null && !isLenderAsked.getAndSet(true)) {
                offer(this::findLender);
            }
            return false;
        }
        Loan loan = new Loan(work, borrower);
        try {
            var _ = isLazy ? pool.lazySubmit(ForkJoinTask.adapt(loan)) : pool.submit(ForkJoinTask.adapt(loan));
        } catch (RejectedExecutionException _) {
            return false;
        }
        watch(loan);
        return true;
    }

    private void findLender() {
        ForkJoinPool pool = ForkJoinTask.getPool();
        if (pool != null && pool.getParallelism() >= LENT_DIVISOR) {
            loans.release(pool.getParallelism() / LENT_DIVISOR);
            lender = pool;
        }
    }

    private void watch(Watched task) {
        fresh.add(task);
        planLook();
    }

    private void planLook() {
        if (!isLookPlanned.get() && !isLookPlanned.getAndSet(true)) {
            try {
                var _ = scheduler.scheduleOnce(NEXT_TICK, this::look, SCHEDULERS_THREAD);
            } catch (IllegalStateException systemHasEnded) {
                fresh.clear();
                isLookPlanned.set(false);
            }
        }
    }

    private void look() {
        List<Watched> open = new ArrayList<>();
        older.forEach(task -> task.look(true));
        for (int left = fresh.size(); left > 0; left--) { // others may add as fast as it looks
            Watched task = fresh.poll();
            if (task != null && task.look(false)) {
                open.add(task);
            }
        }
        older = open;
        isLookPlanned.set(false);
        if (!open.isEmpty() || !fresh.isEmpty()) {
            planLook();
        }
    }
}
