package io.swell.node.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.swell.handle.reports.ReadingsRelay;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.measure.WaitingJobs.Begun;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.BacklogCommand.StandBy;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.text.Failures;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Fetched;
import io.swell.worker.running.JobMeter;
import io.swell.worker.running.UserCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the queue length of one worker or scale target, if the controller chooses this process for that. In the process that the
 * controller names, it reads every second, counts the waiting jobs as queued requests, and times them or resizes the scale target.
 * It reaches the controller through the JVM's pusher, and ends with that.
 *
 * <p>Another process takes over if this one leaves, is silent for 5 s, or fails to read for 30 s.
 */
final class BacklogActor extends AbstractBehavior<BacklogCommand> {

    /** What is read, and where the result goes. */
    record Setup(
            DeploymentId deployment,
            BacklogSource source,
            Optional<TargetResizer> target,
            JobMeter meter,
            Supplier<WorkerHealth> replicas,
            ActorRef<PusherCommand> pusher) {}

    enum Signal implements BacklogCommand.Local {
        TICK,
        LEAVE
    }

    private record QueueRead(Backlog backlog) implements BacklogCommand.Local {}

    private record TargetRead(long waiting, BacklogReading reading) implements BacklogCommand.Local {}

    private record ReadFailed(String cause) implements BacklogCommand.Local {}

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long READ_TIMEOUT_SECONDS = 10;

    private final Setup setup;
    private final Executor blocking;
    /** The latest call of the source. The next one follows it, so that code that blocks takes one thread only. */
    private CompletableFuture<?> lastCall = completedFuture(null);

    private Term term = Term.NONE;
    /** Null while it stands by. */
    private @Nullable ReadBacklog order;

    private Optional<BacklogReading> reading = Optional.empty();
    private JobArrivals arrivals = new JobArrivals(false);
    private JobWaits waits = new JobWaits();
    private WaitEvidence evidence = new WaitEvidence();
    private boolean isReading;
    private boolean isLeaving;

    static Behavior<BacklogCommand> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Signal.TICK, INTERVAL);
            context.watch(setup.pusher());
            return new BacklogActor(context, setup);
        }));
    }

    private BacklogActor(ActorContext<BacklogCommand> context, Setup setup) {
        super(context);
        this.setup = setup;
        this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    }

    @Override
    public Receive<BacklogCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(ReadBacklog.class, next -> !next.term().isBefore(term), this::onReadBacklog)
                .onMessage(StandBy.class, next -> !next.term().isBefore(term), this::onStandBy)
                .onMessage(BacklogCommand.JobsBegun.class, count -> count.term().equals(term), this::onJobsBegun)
                .onMessage(QueueRead.class, read -> onReadEnded(command -> count(read.backlog(), command)))
                .onMessage(TargetRead.class, read -> onReadEnded(command -> count(read)))
                .onMessage(ReadFailed.class, read -> onReadEnded(command -> failed(read.cause())))
                .onMessageEquals(Signal.TICK, this::onTick)
                .onMessageEquals(Signal.LEAVE, this::onLeave)
                .onMessage(BacklogCommand.class, outdated -> this)
                .onSignal(Terminated.class, pusher -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> standBy(term))
                .build();
    }

    private Behavior<BacklogCommand> onTick() {
        if (order != null && !isReading && lastCall.isDone()) {
            read(order.handlerConfig());
        }
        return offer();
    }

    private Behavior<BacklogCommand> onLeave() {
        isLeaving = true;
        return offer();
    }

    private Behavior<BacklogCommand> offer() {
        BacklogOffer offer = new BacklogOffer(
                setup.deployment(),
                setup.target().isPresent(),
                isLeaving,
                reading,
                setup.replicas().get(),
                setup.source().listener(),
                Optional.of(tally()));
        setup.pusher().tell(new ReadingsRelay.NoteOffer(offer, getContext().getSelf()));
        return this;
    }

    private JobTally tally() {
        Fetched fetched = setup.source().fetched();
        JobTally timed = setup.meter().tally();
        return new JobTally(
                fetched.held(),
                timed.timestamps(),
                timed.late(),
                timed.longestSeconds(),
                shortened(fetched.disorder()),
                shortened(fetched.unseen()));
    }

    private Behavior<BacklogCommand> onReadBacklog(ReadBacklog next) {
        if (order == null || !next.term().equals(term)) {
            arrivals = new JobArrivals(next.takesOver() || order != null);
        }
        order = next;
        term = next.term();
        setup.meter().lateAfter(next.goalMillis(), true);
        if (next.size() != BacklogCommand.NO_SIZE) {
            setup.target().ifPresent(target -> target.resize(next.size()));
        }
        return this;
    }

    private Behavior<BacklogCommand> onJobsBegun(BacklogCommand.JobsBegun count) {
        if (order != null) {
            order = order.withBegun(count.begun());
        }
        return this;
    }

    /** The offer causes an early report, so that the waiting jobs do not count here and at the next reader. */
    private Behavior<BacklogCommand> onStandBy(StandBy command) {
        boolean wasReader = order != null;
        standBy(command.term());
        setup.meter().lateAfter(command.goalMillis(), false);
        return wasReader ? offer() : this;
    }

    private Behavior<BacklogCommand> standBy(Term newest) {
        term = newest;
        if (order != null) {
            order = null;
            reading = Optional.empty();
            waits = new JobWaits();
            evidence = new WaitEvidence();
            setup.meter().backlog(0, 0, Begun.NONE);
            lastCall = lastCall.thenRunAsync(setup.source()::close, blocking);
        }
        return this;
    }

    private void read(String handlerConfig) {
        CompletableFuture<CompletionStage<BacklogCommand>> call = CompletableFuture.supplyAsync(
                () -> UserCalls.call(() -> setup.source().read(handlerConfig)).thenCompose(this::withTarget), blocking);
        isReading = true;
        lastCall = call;
        getContext()
                .pipeToSelf(
                        call.thenCompose(stage -> stage)
                                .completeOnTimeout(
                                        new ReadFailed("no answer within " + READ_TIMEOUT_SECONDS + " s"),
                                        READ_TIMEOUT_SECONDS,
                                        TimeUnit.SECONDS),
                        (ended, failure) -> failure == null ? ended : new ReadFailed(Failures.rootCause(failure)));
    }

    private CompletionStage<BacklogCommand> withTarget(Backlog backlog) {
        long waiting = backlog.waiting();
        return setup.target().isPresent()
                ? setup.target().get().read().thenApply(read -> new TargetRead(waiting, read))
                : completedFuture(new QueueRead(backlog));
    }

    private Behavior<BacklogCommand> onReadEnded(Function<ReadBacklog, BacklogReading> result) {
        isReading = false;
        if (order == null) {
            return this;
        }
        Optional<BacklogReading> before = reading;
        reading = Optional.of(result.apply(order));
        return reading.equals(before) ? this : offer();
    }

    private BacklogReading count(Backlog backlog, ReadBacklog command) {
        double goal = command.goalMillis() == 0 ? Double.POSITIVE_INFINITY : command.goalMillis() / 1e3;
        JobTally jobs = tally().plus(command.elsewhere().orElse(JobTally.UNKNOWN));
        QueueReading read = new QueueReading(backlog, jobs, command.slots(), System.nanoTime() / 1e9, goal);
        long arrived = arrivals.next(read.waiting(), command.begun());
        Begun counted = waits.read(read, arrived);
        WaitEvidence.Verdict verdict = evidence.judge(read, setup.meter().withPaused(counted.late()), waits.ages());
        setup.meter().backlog(read.waiting(), arrived, new Begun(counted.jobs(), verdict.late()));
        return new BacklogReading(
                "",
                backlog.usefulReplicas(),
                TimeUnit.MILLISECONDS.convert(backlog.minTimeBetweenChanges()),
                BacklogCommand.NO_SIZE,
                List.of(),
                "",
                backlog.dead(),
                shortened(backlog.problem()),
                shortened(backlog.needsReplica()),
                backlog.partitions(),
                Optional.of(verdict.ages()));
    }

    /** Swell does not see a scale target begin its work, so its arrivals and waits are not known. */
    private BacklogReading count(TargetRead read) {
        if (read.reading().problem().isEmpty()) {
            setup.meter().backlog(read.waiting(), 0, Begun.NONE);
        }
        return read.reading();
    }

    /** After a failure the last backlog still counts. */
    private BacklogReading failed(String cause) {
        String what = setup.target().isPresent() ? "the backlog or the size" : "the backlog";
        return BacklogReading.failed(what + " cannot be read (" + cause + ")");
    }

    static String shortened(String reason) {
        return WorkerHealth.NONE.with(reason).problem();
    }
}
