package io.swell.worker.running;

import static io.swell.worker.running.UserCalls.LOG;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.text.Failures;
import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueListener;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs a blocking task for the jobs of a {@link JobQueue}, and tells the queue how each one ends. */
public final class BlockingWorker<J> implements QueueWorker<J> {

    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int MOST_FAILURE_NOTES = 5;

    /** How long the replica's stop waits for a task that was interrupted. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);

    private final JobQueue<J> queue;
    private final TaskWithContext<J> task;
    private final Optional<Duration> timeout;
    private final Leases<J> leases;
    private final @Nullable GroupCommit<BlockingJob<J>> acknowledgements;
    private final WorkerThreads threads = new WorkerThreads();

    /** Of jobs whose tasks ignore the interrupt, as a JDBC query does. They outlast the replica, and perhaps its actor system. */
    private final List<CompletableFuture<Void>> lateReleases = new CopyOnWriteArrayList<>();

    private final AtomicBoolean isFinished = new AtomicBoolean();

    /** Null if another worker wraps this one, and so must see each job. */
    private volatile @Nullable JobSlots<J> slots;

    private volatile @Nullable QueueListener<J> listener;

    public BlockingWorker(JobQueue<J> queue, TaskWithContext<J> task, Optional<Duration> timeout) {
        if (timeout.isPresent() && timeout.get().compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException("the timeout of a job must be positive, was: " + timeout.get());
        }
        this.queue = queue;
        this.task = task;
        this.timeout = timeout;
        this.leases = new Leases<>(queue);
        int batchSize = queue.acknowledgementBatchSize();
        this.acknowledgements = batchSize > 1 ? new GroupCommit<>(batchSize, this::acknowledgeAll) : null;
    }

    void runsIn(JobSlots<J> replicaSlots) {
        slots = replicaSlots;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext replica) {
        threads.execute(() -> {
            while (threads.pause(RENEWAL)) {
                leases.renew().forEach(this::lose);
            }
        });
        return completedFuture(null);
    }

    private void lose(BlockingJob<J> job) {
        job.leaseEnded();
        if (job.context instanceof RunningJob<?> running) {
            JobSlots<J> own = slots;
            threads.execute(own == null ? running::lose : () -> own.lose(running)); // runs callbacks of user code
        } else {
            job.lose();
        }
    }

    @Override
    public CompletionStage<Void> listen(QueueListener<J> replica) {
        return threads.run(() -> startQueue(replica));
    }

    private void startQueue(QueueListener<J> replica) throws Exception {
        queue.start(replica);
        listener = replica;
    }

    @Override
    public CompletionStage<Backlog> backlog() {
        return threads.call(queue::backlog);
    }

    @Override
    public CompletionStage<List<J>> poll(int free) {
        return threads.call(() -> {
            if (listener == null) {
                // A wrapper did not pass listen on. Polls and renewals still find new jobs and lost leases.
                startQueue(QueueListener.none());
            }
            return queue.take(free);
        });
    }

    @Override
    public Optional<Duration> timeout(J job) {
        return timeout;
    }

    @Override
    public String nameOf(J job) {
        return queue.nameOf(job);
    }

    @Override
    public Optional<Instant> dueSince(J job) {
        return queue.dueSince(job);
    }

    @Override
    public CompletionStage<Void> work(J job, RequestContext context) {
        BlockingJob<J> first = new BlockingJob<>(job, context, new CompletableFuture<>());
        leases.add(first);
        threads.execute(() -> {
            BlockingJob<J> next = first;
            while (next != null) {
                next = runToEnd(next);
            }
        });
        return first.slotFreed;
    }

    /** Returns the job that follows on this thread, if any. */
    private @Nullable BlockingJob<J> runToEnd(BlockingJob<J> job) {
        Throwable failure = job.run(task);
        if (failure != null) {
            noteFailure(job, failure);
            end(job, failure);
        } else if (acknowledgements != null) {
            acknowledgements.add(job);
        } else {
            Throwable unacknowledged = acknowledge(job);
            BlockingJob<J> next = unacknowledged == null ? successor(job) : null;
            if (next != null) {
                return next;
            }
            end(job, unacknowledged);
        }
        return null;
    }

    private @Nullable BlockingJob<J> successor(BlockingJob<J> done) {
        JobSlots<J> own = slots;
        if (own == null || !own.isOpen()) {
            return null;
        }
        try {
            J job = queue.next(done.job).orElse(null);
            if (job == null) {
                return null;
            }
            RunningJob<J> slot = own.passOn(slotOf(done), job);
            if (slot == null) {
                queue.release(job);
                return null;
            }
            BlockingJob<J> next = new BlockingJob<>(job, slot, done.slotFreed);
            leases.remove(done);
            leases.add(next);
            return next;
        } catch (Throwable e) {
            LOG.warn(
                    "Cannot take the next job. Check the connection to the queue's server. replica={} cause={}",
                    done.context.replica(),
                    Failures.rootCause(e));
            return null;
        }
    }

    /** Unless it is wrapped, this worker gets its contexts from its slots. */
    @SuppressWarnings("unchecked")
    private RunningJob<J> slotOf(BlockingJob<J> job) {
        return (RunningJob<J>) job.context;
    }

    private void freeSlot(BlockingJob<J> job, @Nullable Throwable failure) {
        leases.remove(job);
        JobSlots<J> own = slots;
        if (own != null) {
            own.end(slotOf(job), failure);
        }
    }

    private void end(BlockingJob<J> job, @Nullable Throwable failure) {
        freeSlot(job, failure);
        if (failure == null) {
            job.slotFreed.complete(null);
        } else {
            job.slotFreed.completeExceptionally(failure);
        }
    }

    /** If the queue cannot be told, the job returns when its lease ends. */
    private void noteFailure(BlockingJob<J> job, Throwable failure) {
        leases.removeAndWait(job);
        for (int attempt = 1; job.isHeld(); attempt++) {
            try {
                queue.failed(job.job, failure);
                return;
            } catch (Throwable e) {
                if (attempt == MOST_FAILURE_NOTES || !threads.pause(RETRY)) {
                    LOG.warn(
                            "Cannot note that a job failed. Check the connection to the queue's server. replica={} cause={}",
                            job.context.replica(),
                            Failures.rootCause(e));
                    return;
                }
            }
        }
    }

    private void acknowledgeAll(List<BlockingJob<J>> jobs) {
        try {
            queue.doneAll(jobs.stream().map(each -> each.job).toList());
        } catch (Throwable _) {
            // One job that cannot be acknowledged must not hold up the others.
            jobs.forEach(job -> threads.run(() -> end(job, acknowledge(job))));
            return;
        }
        jobs.forEach(job -> freeSlot(job, null)); // first, so that one poll fills all these slots
        jobs.forEach(job -> job.slotFreed.complete(null));
    }

    /** Waits for a server that is away, since the job would otherwise be done again. Returns null, or why it gave up. */
    private @Nullable Throwable acknowledge(BlockingJob<J> job) {
        do {
            try {
                queue.done(job.job);
                return null;
            } catch (Throwable e) {
                if (job.acknowledgements.failed(e, System.nanoTime())) {
                    LOG.warn(
                            "Cannot acknowledge a job; trying again. Check the connection to the queue's server. replica={} cause={}",
                            job.context.replica(),
                            Failures.rootCause(e));
                }
            }
        } while (threads.pause(RETRY) && job.isHeld());
        return new CancellationException("the job was released before it could be acknowledged");
    }

    /** The replica is stalled once jobs that cannot be acknowledged have all its slots. */
    WorkerHealth health(int slotCount) {
        List<String> causes = leases.all()
                .flatMap(job -> job.acknowledgements.cause().stream())
                .toList();
        if (!causes.isEmpty()) {
            return new WorkerHealth(
                    0, causes.size() >= slotCount ? 1 : 0, "jobs cannot be acknowledged (" + causes.getFirst() + ")");
        }
        return WorkerHealth.NONE.with(leases.whyNotRenewed()
                .map(cause -> "leases cannot be renewed (" + cause + ")")
                .orElse(""));
    }

    @Override
    public void finish() {
        if (!isFinished.getAndSet(true)) {
            queue.finish();
        }
    }

    @Override
    public CompletionStage<Void> release(J job) {
        return threads.run(() -> {
            for (BlockingJob<J> held :
                    leases.all().filter(each -> each.job.equals(job)).toList()) {
                if (!held.giveUp(LAST_WORDS)) {
                    releaseLater(held);
                    return;
                }
            }
            releaseNow(job);
        });
    }

    private void releaseLater(BlockingJob<J> running) {
        CompletionStage<Void> released = threads.run(() -> {
            if (running.awaitTask()) {
                releaseNow(running.job);
            }
        });
        lateReleases.add(UserCalls.logFailure(released, "release", running.context.replica())
                .toCompletableFuture());
        LOG.warn(
                "A task ignores its interrupt. Its job returns to the queue when the task or the lease ends. replica={} requestId={}",
                running.context.replica(),
                running.context.requestId());
        finish();
    }

    private void releaseNow(J job) throws Exception {
        synchronized (leases) { // keeps a late renewal from undoing the release
            queue.release(job);
        }
    }

    /** Closing the queue may end its leases, so that waits for late releases. The replica does not. */
    @Override
    public CompletionStage<Void> stop() {
        if (lateReleases.isEmpty()) {
            return threads.stopAfter(queue::close);
        }
        CompletionStage<Void> released = CompletableFuture.allOf(lateReleases.toArray(CompletableFuture[]::new));
        released.thenCompose(all -> threads.stopAfter(queue::close)).exceptionally(failure -> {
            LOG.warn("Cannot close a queue. cause={}", Failures.rootCause(failure));
            return null;
        });
        return completedFuture(null);
    }
}
