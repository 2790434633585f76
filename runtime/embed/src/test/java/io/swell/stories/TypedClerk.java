package io.swell.stories;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.StashBuffer;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.stories.Message.BatchIsDue;
import io.swell.stories.Message.Finished;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.RowIsDue;
import io.swell.stories.Message.Written;
import io.swell.stories.Story.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A story's typed actor. It knows nothing of Swell. */
final class TypedClerk extends AbstractBehavior<Message> {

    private final Side side;
    private final String name;
    private final StashBuffer<Message> stash;
    private final RowWriter rows;
    private final Backlog backlog;
    private final List<ActorRef<Job>> children = new ArrayList<>();
    private Optional<Job> awaited = Optional.empty();
    private int passedOn;

    static Behavior<Message> create(Side side) {
        Behavior<Message> clerk = Behaviors.setup(context -> Behaviors.withStash(
                side.story.load().messages(),
                stash -> Behaviors.withTimers(timers -> new TypedClerk(context, stash, timers, side))));
        return switch (side.story.kind().supervisor()) {
            case NONE -> clerk;
            case RESTART -> Behaviors.supervise(clerk).onFailure(SupervisorStrategy.restart());
            case RESUME -> Behaviors.supervise(clerk).onFailure(SupervisorStrategy.resume());
            case BACK_OFF ->
                Behaviors.supervise(clerk)
                        .onFailure(SupervisorStrategy.restartWithBackoff(Story.BACK_OFF, Story.BACK_OFF, 0));
        };
    }

    /** For the control, which would otherwise lose an actor for good at its first failure. */
    static Behavior<Message> routee(Side side) {
        return Behaviors.supervise(create(side)).onFailure(Throwable.class, SupervisorStrategy.restart());
    }

    private TypedClerk(
            ActorContext<Message> context, StashBuffer<Message> stash, TimerScheduler<Message> timers, Side side) {
        super(context);
        this.side = side;
        this.stash = stash;
        this.rows = new RowWriter(
                side,
                due -> timers.startSingleTimer(due, Story.ROW_DELAY),
                number -> context.spawnAnonymous(rowChild(side, number)));
        this.backlog = new Backlog(
                side,
                due -> timers.startSingleTimer(due, Story.LINGER),
                write -> context.pipeToSelf(write, (written, never) -> written));
        this.name =
                context.getSelf().path().toStringWithAddress(context.getSystem().address());
        side.ledger.started(name);
        while (side.story.kind().work() == Work.CHILDREN && children.size() < Story.CHILDREN) {
            children.add(context.spawnAnonymous(child(side), DispatcherSelector.blocking()));
        }
    }

    private static Behavior<Job> child(Side side) {
        return Behaviors.receive((context, job) -> {
            side.work(job, context.getSystem());
            return Behaviors.same();
        });
    }

    private static Behavior<RowIsDue> rowChild(Side side, int number) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new RowIsDue(number), Story.ROW_DELAY);
            return Behaviors.receiveMessage(due -> {
                side.write(due.number());
                return Behaviors.stopped();
            });
        });
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(Job.class, this::onJob)
                .onMessage(Finished.class, this::onFinished)
                .onMessage(Written.class, this::onWritten)
                .onMessage(BatchIsDue.class, this::onBatchIsDue)
                .onMessage(RowIsDue.class, this::onRowIsDue)
                .onSignal(PreRestart.class, signal -> onEnd())
                .onSignal(PostStop.class, signal -> onEnd())
                .build();
    }

    private Behavior<Message> onEnd() {
        side.ledger.stopped(name);
        rows.onStop();
        return this;
    }

    private Behavior<Message> onRowIsDue(RowIsDue due) {
        rows.onTimer(due);
        return this;
    }

    private Behavior<Message> onBatchIsDue(BatchIsDue due) {
        backlog.onTimer(due);
        return this;
    }

    private Behavior<Message> onWritten(Written written) {
        backlog.onWritten(written, getContext().getSystem());
        return stash.unstashAll(this);
    }

    private Behavior<Message> onJob(Job job) throws InterruptedException {
        side.ledger.received(name, job.number());
        if (awaited.isPresent() || backlog.isClosed()) {
            stash.stash(job);
            return this;
        }
        if (!side.begin(name, job)) {
            return Behaviors.stopped();
        }
        rows.onJob(job.number());
        if (side.isImmediate(job)) {
            side.finish(job, getContext().getSystem());
            return this;
        }
        Work work = side.story.kind().work();
        switch (work) {
            case RECEIVE -> side.work(job, getContext().getSystem());
            case FUTURE, STASH -> getContext().pipeToSelf(side.workLater(job), (finished, never) -> finished);
            case OWN_QUEUE, BATCHES, STASHED_BATCHES -> backlog.add(job);
            case CHILDREN -> children.get(passedOn++ % children.size()).tell(job);
        }
        awaited = work == Work.STASH ? Optional.of(job) : Optional.empty();
        return this;
    }

    private Behavior<Message> onFinished(Finished finished) {
        side.finish(finished.job(), getContext().getSystem());
        if (!awaited.equals(Optional.of(finished.job()))) {
            return this;
        }
        awaited = Optional.empty();
        return stash.unstashAll(this);
    }
}
