package io.swell.worker.running;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The threads of one {@link BlockingWorker}. They have no limit, so that jobs cannot keep leases from being renewed. */
final class WorkerThreads {

    interface Action {
        void run() throws Exception;
    }

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "swell-worker");
        thread.setDaemon(true);
        return thread;
    });

    void execute(Runnable task) {
        threads.execute(task);
    }

    CompletionStage<Void> run(Action action) {
        return call(() -> {
                    action.run();
                    return true;
                })
                .thenAccept(done -> {});
    }

    <T> CompletionStage<T> call(Callable<T> blocking) {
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

    /** Returns false as soon as the worker stops. An interrupt only ends the pause. */
    boolean pause(Duration time) {
        try {
            return !stopped.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            return stopped.getCount() > 0;
        }
    }

    CompletionStage<Void> stopAfter(Action last) {
        stopped.countDown();
        return run(last).whenComplete((done, failure) -> threads.shutdown());
    }
}
