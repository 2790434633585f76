package io.swell.worker;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.shared.input.Failures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a blocking task for the jobs of a {@link JobQueue}, renews their leases and acknowledges them. */
final class BlockingWorker<J> implements QueueWorker<J> {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingWorker.class);
    private static final long RENEWAL_MILLIS = 2_000;
    private static final long RETRY_MILLIS = 1_000;

    private final JobQueue<J> queue;
    private final Task<J> task;
    private final Map<RequestContext, J> running = new ConcurrentHashMap<>();

    /** Its own, since leases must be renewed even if jobs take all threads of the replicas' dispatcher. */
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "swell-worker");
        thread.setDaemon(true);
        return thread;
    });

    /** Keeps a late renewal from undoing a release. */
    private final Object leases = new Object();

    private interface Action {
        void run() throws Exception;
    }

    BlockingWorker(JobQueue<J> queue, Task<J> task) {
        this.queue = queue;
        this.task = task;
    }

    @Override
    public CompletionStage<Void> start(ReplicaContext replica) {
        run(this::renewUntilStopped);
        return completedFuture(null);
    }

    private void renewUntilStopped() throws InterruptedException {
        boolean hasWarned = false;
        while (!threads.isShutdown()) {
            Thread.sleep(RENEWAL_MILLIS);
            try {
                renew();
                hasWarned = false;
            } catch (Exception e) {
                if (!hasWarned) {
                    LOG.warn("Cannot renew leases; running jobs may run twice. cause={}", Failures.rootCause(e));
                }
                hasWarned = true;
            }
        }
    }

    private void renew() throws Exception {
        synchronized (leases) {
            List<J> jobs = List.copyOf(running.values());
            if (!jobs.isEmpty()) {
                queue.renew(jobs);
            }
        }
    }

    @Override
    public CompletionStage<Backlog> backlog() {
        return call(queue::backlog);
    }

    @Override
    public CompletionStage<List<J>> poll(int free) {
        return call(() -> queue.take(free));
    }

    @Override
    public CompletionStage<Void> work(J job, RequestContext context) {
        FutureTask<J> interruptible = new FutureTask<>(() -> {
            task.run(job);
            acknowledge(job, context);
            return job;
        });
        running.put(context, job);
        context.onAbandoned(() -> {
            running.remove(context);
            interruptible.cancel(true);
        });
        return run(() -> {
            interruptible.run();
            running.remove(context);
            try {
                interruptible.get();
            } catch (ExecutionException e) {
                noteFailure(job, e);
                throw e;
            }
        });
    }

    private void noteFailure(J job, ExecutionException failure) {
        try {
            queue.failed(job, requireNonNull(failure.getCause()));
        } catch (Exception e) {
            failure.addSuppressed(e); // the job returns when its lease ends
        }
    }

    /** Waits for a server that is away, since the job would otherwise be done again. */
    private void acknowledge(J job, RequestContext context) throws InterruptedException {
        for (int attempt = 0; !context.isAbandoned(); attempt++) {
            try {
                queue.done(job);
                return;
            } catch (Exception e) {
                if (attempt == 0) {
                    LOG.warn(
                            "Cannot acknowledge a job; trying again. replica={} cause={}",
                            context.replica(),
                            Failures.rootCause(e));
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    @Override
    public void finish() {
        queue.finish();
    }

    @Override
    public CompletionStage<Void> release(J job) {
        return run(() -> {
            synchronized (leases) {
                queue.release(job);
            }
        });
    }

    @Override
    public CompletionStage<Void> stop() {
        return run(queue::close).whenComplete((closed, failure) -> threads.shutdown());
    }

    private CompletionStage<Void> run(Action action) {
        return call(() -> {
                    action.run();
                    return true;
                })
                .thenAccept(done -> {});
    }

    private <T> CompletionStage<T> call(Callable<T> blocking) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return blocking.call();
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }
}
