package io.swell.worker.running;

import static io.swell.worker.running.UserCalls.LOG;
import static io.swell.worker.running.UserCalls.call;
import static io.swell.worker.running.UserCalls.logFailure;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.text.Failures;
import io.swell.shared.threads.DefaultThreads;
import io.swell.worker.QueueListener;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one worker replica: polls its queue, one poll at a time, whenever slots are free. A drain waits for running jobs
 * however long they take. Thread-safe: fields that are neither final nor volatile are used only in {@link SerialSteps}.
 */
public final class Jobs<J> implements WorkerReplica, QueueListener<J> {

    /** The pause after an empty or failed poll doubles from the first to the second. */
    private static final long SHORTEST_PAUSE_MILLIS = 10;

    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    /** How long a stop waits for a poll, whose jobs must go back to the queue. */
    private static final long LAST_POLL_SECONDS = 2;

    private final QueueWorker<J> worker;
    private final Site site;
    private final JobSlots<J> slots;
    private final SerialSteps turns = new SerialSteps();
    /** Takes the turns that follow a stage of the worker. */
    private final Executor afterStage;

    private final AtomicBoolean isWaking = new AtomicBoolean();
    private final Outage polls = new Outage();
    /** Jobs of the last poll that have no slot yet, if it returned more than it was asked for. */
    private final Queue<J> taken = new ArrayDeque<>();

    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    private enum Phase {
        STARTING,
        TAKING,
        /** Takes no more jobs; the worker is told so after its last poll. */
        CLOSING,
        FINISHING,
        ABORTED,
        STOPPING
    }

    private volatile Phase phase = Phase.STARTING;
    private volatile boolean lastPollWorked;
    private volatile String problem = "";
    /** Completes when the jobs of the poll that is under way have been dealt with. */
    private CompletableFuture<Void> poll = completedFuture(null);

    private boolean pollsAgain;
    private long pauseMillis = SHORTEST_PAUSE_MILLIS;
    private Runnable cancelPause = () -> {};

    public Jobs(QueueWorker<J> worker, Site site, JobMeter meter) {
        this.worker = worker;
        this.site = site;
        this.slots = new JobSlots<>(worker, site, meter);
        if (worker instanceof BlockingWorker<J> blocking) {
            blocking.runsIn(slots);
            this.afterStage = Runnable::run; // its methods only hand over to its own threads
        } else {
            this.afterStage = site.executor();
        }
        finished.minimalCompletionStage().thenRun(site.whenIdle());
    }

    /** Connects the worker, which has started, to this listener. */
    public CompletionStage<Void> listen() {
        return call(() -> worker.listen(this));
    }

    @Override
    public void begin() {
        later(() -> advance(Phase.TAKING));
    }

    @Override
    public boolean receive(ReplicaCommand message) {
        return false;
    }

    @Override
    public void drain() {
        slots.close();
        later(() -> advance(Phase.CLOSING));
    }

    @Override
    public boolean isIdle() {
        return finished.isDone();
    }

    @Override
    public void drainTimedOut() {
        // a downscale stops no job
    }

    @Override
    public void leave() {
        drain();
        Runnable cancel = after(site.gauge().gracefulShutdownTimeout(), this::stop);
        stopped().thenRun(cancel);
    }

    @Override
    public void abort(String why) {
        slots.close();
        turns.run(this::releaseAll, afterStage);
    }

    /** Releases the jobs that still run, and stops the worker. May be called again. */
    public CompletionStage<Void> stop() {
        abort("was stopped");
        turns.run(this::stopWorker, afterStage);
        return stopped;
    }

    @Override
    public CompletionStage<Void> stopped() {
        return stopped;
    }

    private void advance(Phase next) {
        if (phase.compareTo(next) < 0) {
            phase = phase == Phase.STARTING && next == Phase.CLOSING ? Phase.FINISHING : next;
            fillSlots();
        }
    }

    private boolean isAborted() {
        return phase.compareTo(Phase.ABORTED) >= 0;
    }

    private void fillSlots() {
        if (isAborted()) {
            return;
        }
        while (!taken.isEmpty() && slots.free() > 0) {
            run(slots.begin(taken.remove()));
        }
        if (!poll.isDone()) {
            pollsAgain = true;
            return;
        }
        if (phase == Phase.CLOSING) {
            phase = Phase.FINISHING;
            logFailure(call(this::finishWorker), "finish", site.replica());
        }
        int free = slots.free();
        if (phase == Phase.FINISHING && slots.isEmpty() && taken.isEmpty()) {
            finished.complete(null);
        } else if (phase == Phase.TAKING && free > 0 && taken.isEmpty()) {
            pollsAgain = false;
            poll = new CompletableFuture<>();
            call(() -> worker.poll(free))
                    .thenApply(List::copyOf)
                    .whenComplete((jobs, failure) ->
                            turns.run(() -> polled(failure == null ? jobs : List.of(), failure), afterStage));
        }
    }

    private CompletionStage<Void> finishWorker() throws Exception {
        worker.finish();
        return completedFuture(null);
    }

    private void polled(List<J> jobs, @Nullable Throwable failure) {
        CompletableFuture<Void> ended = poll;
        if (isAborted()) {
            release(jobs.stream()).thenRun(() -> ended.complete(null));
            return;
        }
        ended.complete(null);
        lastPollWorked = failure == null;
        if (failure == null) {
            polls.ended();
        } else if (polls.failed(failure, System.nanoTime())) {
            LOG.warn(
                    "Cannot take jobs; trying again. Check the connection to the queue's server. replica={} cause={}",
                    site.replica(),
                    Failures.rootCause(failure));
        }
        taken.addAll(jobs);
        if (!jobs.isEmpty()) {
            pauseMillis = SHORTEST_PAUSE_MILLIS;
        }
        if (!jobs.isEmpty() || phase != Phase.TAKING || (pollsAgain && failure == null)) {
            fillSlots();
        } else {
            cancelPause.run();
            cancelPause = after(Duration.ofMillis(pauseMillis), this::jobsAvailable);
            pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
        }
    }

    private void run(RunningJob<J> job) {
        call(() -> job.run(() -> worker.work(job.job(), job))).whenComplete((done, failure) -> {
            slots.end(job, failure);
            turns.run(this::fillSlots, afterStage);
        });
    }

    private void releaseAll() {
        if (isAborted()) {
            return;
        }
        phase = Phase.ABORTED;
        cancelPause.run();
        List<J> unfinished = slots.releaseAll();
        if (!unfinished.isEmpty()) {
            LOG.warn(
                    "Unfinished jobs go back to their queue; when a node ends, they have graceful-shutdown-timeout. Raise that key to let them finish. replica={} jobs={} timeout={}",
                    site.replica(),
                    unfinished.size(),
                    DurationText.of(site.gauge().gracefulShutdownTimeout()));
        }
        release(Stream.concat(unfinished.stream(), taken.stream()))
                .runAfterBoth(
                        poll.copy().completeOnTimeout(null, LAST_POLL_SECONDS, TimeUnit.SECONDS),
                        () -> finished.complete(null));
    }

    private CompletionStage<Void> release(Stream<J> jobs) {
        return CompletableFuture.allOf(jobs.map(
                        job -> logFailure(call(() -> worker.release(job)), "release", site.replica())
                                .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    private void stopWorker() {
        if (phase != Phase.STOPPING) {
            phase = Phase.STOPPING;
            finished.minimalCompletionStage()
                    .thenRun(() -> turns.run(
                            () -> logFailure(call(worker::stop), "stop", site.replica())
                                    .thenRun(() -> stopped.complete(null)),
                            afterStage));
        }
    }

    @Override
    public void jobsAvailable() {
        if (!isAborted() && !isWaking.get() && !isWaking.getAndSet(true)) {
            later(() -> {
                isWaking.set(false);
                fillSlots();
            });
        }
    }

    @Override
    public void leaseLost(J job) {
        later(() -> slots.leaseLost(job));
    }

    @Override
    public void problem(String why) {
        problem = why;
    }

    @Override
    public void recovered() {
        problem = "";
    }

    @Override
    public WorkerHealth health() {
        WorkerHealth own =
                worker instanceof BlockingWorker<J> blocking ? blocking.health(site.slots()) : WorkerHealth.NONE;
        if (phase != Phase.TAKING) {
            return WorkerHealth.NONE.with(own.problem());
        }
        Optional<String> cannotTake = polls.cause();
        if (cannotTake.isPresent()) {
            return new WorkerHealth(0, 1, "jobs cannot be taken (" + cannotTake.get() + ")");
        }
        return new WorkerHealth(lastPollWorked && own.stalled() == 0 ? 1 : 0, own.stalled(), own.problem())
                .with(problem);
    }

    /** For callers that may hold locks of their own. */
    private void later(Runnable step) {
        turns.run(step, site.executor());
    }

    /** Returns what cancels the task. */
    private Runnable after(Duration delay, Runnable task) {
        return site.system().scheduler().scheduleOnce(delay, task, DefaultThreads.context(site.system()))::cancel;
    }
}
