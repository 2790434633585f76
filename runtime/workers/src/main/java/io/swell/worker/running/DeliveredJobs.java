package io.swell.worker.running;

import static io.swell.worker.running.UserCalls.LOG;

import io.swell.shared.input.DurationText;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.text.Failures;
import io.swell.shared.threads.DefaultThreads;
import io.swell.worker.QueueConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link QueueConsumer} for one replica, and counts the jobs that it delivers. The replica has drained only when the consumer
 * has returned, since an acknowledgement follows its job. Thread-safe.
 */
public final class DeliveredJobs implements WorkerReplica, QueueConsumer.Deliveries {

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final QueueConsumer consumer;
    private final Site site;
    private final JobMeter meter;

    /** A job is known only by the thread that runs it. */
    private final JobSlots<Thread> slots;

    private final CountDownLatch draining = new CountDownLatch(1);
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** Later than {@code stopped} if the replica was aborted. */
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    private volatile boolean hasBegun;
    private volatile boolean hasReturned;
    private volatile String problem = "";

    public DeliveredJobs(QueueConsumer consumer, Site site, JobMeter meter) {
        this.consumer = consumer;
        this.site = site;
        this.meter = meter;
        this.slots = JobSlots.ofLibrary(site, meter);
        site.gauge().ignoreLimits();
        stopped.minimalCompletionStage().thenRun(site.whenIdle());
    }

    @Override
    public void begin() {
        hasBegun = true;
        Thread thread = new Thread(this::consumeUntilDrained, "swell-consumer-" + site.replica());
        thread.setDaemon(true);
        thread.start();
    }

    private void consumeUntilDrained() {
        try {
            Duration pause = Duration.ZERO;
            while (!awaitDrain(pause)) {
                try {
                    consumer.consume(this);
                    pause = Duration.ZERO;
                } catch (Throwable e) {
                    failed(e);
                    pause = AFTER_FAILURE;
                }
            }
        } catch (InterruptedException e) {
            failed(e);
        } finally {
            hasReturned = true;
            stopIfDone();
        }
    }

    private void stopIfDone() {
        if (hasReturned && slots.isEmpty()) {
            finished.complete(null);
            stopped.complete(null);
        }
    }

    @Override
    public int slots() {
        return site.slots();
    }

    @Override
    public <T extends @Nullable Object> T run(int messages, Callable<T> job) throws Exception {
        return run(Collections.nCopies(messages, Optional.<Instant>empty()), none -> none, job);
    }

    @Override
    public <M, T extends @Nullable Object> T run(
            List<M> messages, Function<M, Optional<Instant>> dueSince, Callable<T> job) throws Exception {
        int count = messages.size(); // the job may change the list
        messages.forEach(message -> meter.time(message, dueSince));
        recovered();
        RunningJob<Thread> running = slots.begin(Thread.currentThread());
        running.measureThisThread();
        Throwable failure = null;
        try {
            return running.run(job);
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            slots.end(running, failure);
            // A batch uses one slot. Its further messages count without time, which gives the right time per message.
            for (int further = 1; further < count; further++) {
                meter.begun();
                meter.ended(System.nanoTime(), failure == null);
            }
            stopIfDone();
        }
    }

    @Override
    public boolean awaitDrain(Duration limit) throws InterruptedException {
        return draining.await(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
    }

    @Override
    public void failed(Throwable cause) {
        if (problem.isEmpty()) {
            LOG.warn("Cannot take jobs; trying again. replica={} cause={}", site.replica(), Failures.rootCause(cause));
        }
        problem = "jobs cannot be taken (" + Failures.rootCause(cause) + ")";
    }

    @Override
    public void recovered() {
        problem = "";
    }

    @Override
    public WorkerHealth health() {
        if (!hasBegun || draining.getCount() == 0) {
            return WorkerHealth.NONE;
        }
        String why = problem;
        return why.isEmpty() ? new WorkerHealth(1, 0, "") : new WorkerHealth(0, 1, why);
    }

    @Override
    public boolean receive(ReplicaCommand message) {
        return false;
    }

    @Override
    public void drain() {
        draining.countDown();
        if (!hasBegun) {
            stopped.complete(null);
        }
    }

    @Override
    public boolean isIdle() {
        return stopped.isDone();
    }

    @Override
    public void drainTimedOut() {
        // a downscale stops no job
    }

    @Override
    public void leave() {
        drain();
        stopped()
                .thenRun(site.system()
                        .scheduler()
                        .scheduleOnce(
                                site.gauge().gracefulShutdownTimeout(),
                                () -> abort("was stopped"),
                                DefaultThreads.context(site.system()))::cancel);
    }

    /** Interrupts nothing: the library's error handler could discard the message. */
    @Override
    public void abort(String why) {
        drain();
        if (!stopped.complete(null)) {
            return;
        }
        if (LastingNode.get(site.system()).replaces(site.system())) {
            FormerJobs.get(site.system()).add(finished);
        } else if (!slots.isEmpty()) {
            LOG.warn(
                    "Unfinished jobs go back to their queue when this process exits. Raise graceful-shutdown-timeout to let them finish. replica={} jobs={} timeout={}",
                    site.replica(),
                    site.gauge().ongoing(),
                    DurationText.of(site.gauge().gracefulShutdownTimeout()));
        }
    }

    @Override
    public CompletionStage<Void> stopped() {
        return stopped;
    }
}
