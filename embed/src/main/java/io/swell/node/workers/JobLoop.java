package io.swell.node.workers;

import static io.swell.node.workers.UserCalls.LOG;
import static io.swell.node.workers.UserCalls.call;
import static io.swell.node.workers.UserCalls.logFailure;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.RequestContext;
import io.swell.replica.running.RequestGauge;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.Failures;
import io.swell.shared.input.LoggedFailure;
import io.swell.shared.input.TraceLimit;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fills the slots of one replica with jobs, one poll at a time. Jobs are abandoned only when the node ends or the replica fails. */
final class JobLoop<J> extends AbstractBehavior<JobLoop.Command> {

    sealed interface Command {}

    enum Signal implements Command {
        POLL,
        /** Take no more jobs. */
        FINISH,
        /** The node ends: finish within {@code graceful-shutdown-timeout}. */
        LEAVE,
        /** Release the running jobs and stop the worker. */
        STOP
    }

    /** The slots of a replica, and where their use is counted. */
    record Slots(ReplicaId replica, int count, RequestGauge gauge, JobMeter meter) {}

    /**
     * Completed by the loop.
     *
     * @param finished it has no job and takes no more
     * @param stopped the worker has stopped
     */
    record Progress(CompletableFuture<Void> finished, CompletableFuture<Void> stopped) {}

    /** What follows a stage of the worker, on the actor's thread. */
    private record Continuation(Runnable step) implements Command {}

    /** The pause after an empty or failed poll doubles from the first to the second. */
    private static final long SHORTEST_PAUSE_MILLIS = 10;

    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final TimerScheduler<Command> timers;
    private final QueueWorker<J> worker;
    private final Slots slots;
    private final Progress progress;
    /** Oldest first. */
    private final Map<RunningJob, J> running = new LinkedHashMap<>();
    /** Jobs of the last poll that have no slot yet, if it returned more than it was asked for. */
    private final Queue<J> taken = new ArrayDeque<>();

    private final TraceLimit traces = new TraceLimit();

    private long pauseMillis = SHORTEST_PAUSE_MILLIS;

    private boolean isPolling;
    private boolean pollsFail;
    private boolean isFinishing;
    private boolean hasToldWorker;
    private boolean isStopped;

    static <J> Behavior<Command> create(QueueWorker<J> worker, Slots slots, Progress progress) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new JobLoop<>(context, timers, worker, slots, progress)));
    }

    private JobLoop(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            QueueWorker<J> worker,
            Slots slots,
            Progress progress) {
        super(context);
        this.timers = timers;
        this.worker = worker;
        this.slots = slots;
        this.progress = progress;
        context.getSelf().tell(Signal.POLL);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, late -> isStopped, late -> this)
                .onMessage(Continuation.class, next -> {
                    next.step().run();
                    return this;
                })
                .onMessageEquals(Signal.POLL, this::fillSlots)
                .onMessageEquals(Signal.FINISH, this::onFinish)
                .onMessageEquals(Signal.LEAVE, this::onLeave)
                .onMessageEquals(Signal.STOP, this::onStop)
                .onSignal(PostStop.class, signal -> isStopped ? this : onStop())
                .build();
    }

    private Behavior<Command> fillSlots() {
        while (!taken.isEmpty() && running.size() < slots.count()) {
            begin(taken.remove());
        }
        slots.gauge()
                .has(
                        running.size(),
                        running.isEmpty()
                                ? 0
                                : running.keySet().iterator().next().begunNanos());
        if (isPolling) {
            return this;
        }
        if (isFinishing && !hasToldWorker) {
            hasToldWorker = true;
            logFailure(call(this::finishWorker), "finish", slots.replica());
        }
        if (isFinishing && running.isEmpty()) {
            progress.finished().complete(null);
        } else if (!isFinishing && running.size() < slots.count()) {
            isPolling = true;
            CompletionStage<List<J>> poll =
                    call(() -> worker.poll(slots.count() - running.size())).thenApply(List::copyOf);
            getContext()
                    .pipeToSelf(
                            poll,
                            (jobs, failure) ->
                                    new Continuation(() -> polled(failure == null ? jobs : List.of(), failure)));
        }
        return this;
    }

    private CompletionStage<Void> finishWorker() throws Exception {
        worker.finish();
        return CompletableFuture.completedFuture(null);
    }

    private void polled(List<J> jobs, @Nullable Throwable failure) {
        if (failure != null && !pollsFail) {
            LOG.warn(
                    "Cannot take jobs; trying again. replica={} cause={}",
                    slots.replica(),
                    Failures.rootCause(failure));
        }
        pollsFail = failure != null;
        isPolling = false;
        taken.addAll(jobs);
        if (jobs.isEmpty() && !isFinishing) {
            timers.startSingleTimer(Signal.POLL, Duration.ofMillis(pauseMillis));
            pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
        } else {
            pauseMillis = SHORTEST_PAUSE_MILLIS;
            fillSlots();
        }
    }

    private void begin(J job) {
        RunningJob slot = new RunningJob(slots.replica());
        running.put(slot, job);
        slots.meter().begun();
        getContext()
                .pipeToSelf(
                        call(() -> worker.work(job, slot)),
                        (done, failure) -> new Continuation(() -> ended(slot, failure)));
    }

    private void ended(RunningJob slot, @Nullable Throwable failure) {
        running.remove(slot);
        slots.meter().ended(slot.begunNanos(), failure == null);
        slots.gauge().ended(slot.begunNanos());
        if (failure != null) {
            traces.next(System.nanoTime())
                    .ifPresent(leftOut -> LOG.warn(
                            "Job failed. replica={} failuresNotLogged={}",
                            slots.replica(),
                            leftOut,
                            LoggedFailure.of(failure)));
        }
        fillSlots();
    }

    private Behavior<Command> onFinish() {
        isFinishing = true;
        return fillSlots();
    }

    private Behavior<Command> onLeave() {
        timers.startSingleTimer(Signal.STOP, slots.gauge().gracefulShutdownTimeout());
        return onFinish();
    }

    private Behavior<Command> onStop() {
        isStopped = true;
        if (!running.isEmpty()) {
            LOG.warn(
                    "Unfinished jobs go back to their queue; when a node ends, they have graceful-shutdown-timeout. replica={} jobs={} timeout={}",
                    slots.replica(),
                    running.size(),
                    DurationText.of(slots.gauge().gracefulShutdownTimeout()));
        }
        for (RunningJob slot : running.keySet()) {
            slot.abandon();
            slots.meter().ended(slot.begunNanos(), false);
        }
        CompletionStage<Void> released =
                CompletableFuture.allOf(Stream.concat(running.values().stream(), taken.stream())
                        .map(job -> logFailure(call(() -> worker.release(job)), "release", slots.replica())
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new));
        released.thenRun(() -> progress.finished().complete(null))
                .thenCompose(done -> logFailure(call(worker::stop), "stop", slots.replica()))
                .thenRun(() -> progress.stopped().complete(null));
        return this;
    }

    /** A job that has a slot. */
    private static final class RunningJob implements RequestContext {

        /** Jobs have no deadline. This is the longest time that Swell's timers accept. */
        private static final Duration UNLIMITED = Duration.ofDays(100);

        private final ReplicaId replica;
        private final long begunNanos = System.nanoTime();
        private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

        RunningJob(ReplicaId replica) {
            this.replica = replica;
        }

        long begunNanos() {
            return begunNanos;
        }

        void abandon() {
            abandoned.complete(null);
        }

        @Override
        public ReplicaId replica() {
            return replica;
        }

        @Override
        public Duration remaining() {
            return isAbandoned() ? Duration.ZERO : UNLIMITED;
        }

        @Override
        public boolean isAbandoned() {
            return abandoned.isDone();
        }

        @Override
        public void onAbandoned(Runnable callback) {
            UserCalls.logFailure(abandoned.thenRun(callback), "onAbandoned", replica);
        }
    }
}
