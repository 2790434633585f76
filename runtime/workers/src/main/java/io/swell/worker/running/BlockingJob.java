package io.swell.worker.running;

import io.swell.replica.RequestContext;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A job of a {@link BlockingWorker}, from its poll to its acknowledgement. Its task is interrupted when it is abandoned. */
final class BlockingJob<J> {

    final J job;
    final RequestContext context;
    /** The stage of the slot, which jobs that follow each other share. */
    final CompletableFuture<Void> slotFreed;

    final Outage acknowledgements = new Outage();

    private @Nullable Thread thread;
    private boolean isDone;
    private boolean isGivenUp;
    private boolean hasLeaseEnded;
    private volatile boolean isHeld = true;

    BlockingJob(J job, RequestContext context, CompletableFuture<Void> slotFreed) {
        this.job = job;
        this.context = context;
        this.slotFreed = slotFreed;
    }

    /** Runs the task on this thread, and returns why it failed; null if the job is done. */
    @Nullable
    Throwable run(QueueWorker.TaskWithContext<J> task) {
        if (context instanceof RunningJob<?> running) {
            running.measureThisThread();
        }
        context.onAbandoned(this::onAbandoned);
        Throwable failure = enter() ? context.<@Nullable Throwable>within(() -> attempt(task)) : null;
        return leave(failure);
    }

    private @Nullable Throwable attempt(QueueWorker.TaskWithContext<J> task) {
        try {
            task.run(job, context);
            return null;
        } catch (Throwable e) {
            return e;
        }
    }

    private synchronized boolean enter() {
        thread = Thread.currentThread();
        return isHeld && !context.isAbandoned();
    }

    /** A task that was told to stop may return without having done its work, so its job is not done. */
    private synchronized @Nullable Throwable leave(@Nullable Throwable failure) {
        thread = null;
        Thread.interrupted(); // must not reach the queue's client
        notifyAll();
        if (context.isAbandoned()) {
            if (isHeld && context instanceof RunningJob<?> running && running.hasTimedOut()) {
                Throwable timeout = running.timeoutFailure();
                if (failure != null) {
                    timeout.addSuppressed(failure);
                }
                return timeout;
            }
            isHeld = false;
        }
        if (!isHeld) {
            return new CancellationException("the job no longer belongs to this replica");
        }
        isDone = failure == null;
        if (context instanceof RunningJob<?> running) {
            running.answered(); // the timeout is for the task alone
        }
        return failure;
    }

    private synchronized void onAbandoned() {
        if (context instanceof RunningJob<?> running && running.hasTimedOut()) {
            interrupt();
        } else {
            lose();
        }
    }

    /** No effect on a job that is done: its own acknowledgement may be what ended its lease. */
    synchronized void lose() {
        if (!isDone) {
            isHeld = false;
            interrupt();
        }
    }

    private void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Whether this replica must tell the queue how it ends. */
    boolean isHeld() {
        return isHeld;
    }

    /** Also after it was given up, while its task runs: it must not run in two places. */
    synchronized boolean needsLease() {
        return isHeld || (isGivenUp && thread != null && !hasLeaseEnded);
    }

    /** Another consumer has the job now. */
    synchronized void leaseEnded() {
        hasLeaseEnded = true;
        notifyAll();
    }

    /** Gives the job up, and returns whether its task has ended within that time. */
    synchronized boolean giveUp(Duration patience) throws InterruptedException {
        isHeld = false;
        isGivenUp = true;
        long endNanos = System.nanoTime() + patience.toNanos();
        while (thread != null && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return thread == null;
    }

    /** Waits for the task of a job that was given up. False if its lease has ended first. */
    synchronized boolean awaitTask() throws InterruptedException {
        while (needsLease()) {
            wait();
        }
        return !hasLeaseEnded;
    }
}
