package io.swell.stories;

import akka.actor.AbstractActor;
import akka.actor.AbstractActor.ActorContext;
import akka.actor.AbstractActor.Receive;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.NonBlockingBoundedMailbox;
import akka.dispatch.PriorityGenerator;
import akka.dispatch.UnboundedStablePriorityMailbox;
import akka.japi.pf.DeciderBuilder;
import akka.japi.pf.ReceiveBuilder;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import io.swell.stories.Message.Ask;
import io.swell.stories.Message.BatchIsDue;
import io.swell.stories.Message.Finished;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.Question;
import io.swell.stories.Message.RowIsDue;
import io.swell.stories.Message.Written;
import io.swell.stories.Story.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a story's classic actor does. It knows nothing of Swell. */
final class ClassicClerk {

    static final String MAILBOXES =
            """
            stage.priority-mailbox.mailbox-type = "%s"
            stage.bounded-mailbox { mailbox-type = "%s", mailbox-capacity = 100 }
            """.formatted(ResultsFirst.class.getName(), NonBlockingBoundedMailbox.class.getName());

    private static final String BLOCKING = "akka.actor.default-blocking-io-dispatcher";

    private final Side side;
    private final ActorContext context;
    private final ActorSystem<?> node;
    private final String name;
    private final RowWriter rows;
    private final Backlog backlog;
    private final List<ActorRef> children = new ArrayList<>();
    private Optional<Job> awaited = Optional.empty();
    private int passedOn;

    static Props props(Side side) {
        Props plain = switch (side.story.kind().mailbox()) {
            case DEFAULT -> Props.create(WithStash.class, () -> new WithStash(side));
            case PRIORITY -> WithoutStash.props(side, "stage.priority-mailbox");
            case BOUNDED -> WithoutStash.props(side, "stage.bounded-mailbox");
        };
        Props clerk = side.story.kind().work() == Work.RECEIVE ? plain.withDispatcher(BLOCKING) : plain;
        return switch (side.story.kind().supervisor()) {
            case NONE -> clerk;
            case RESTART -> supervised(clerk, SupervisorStrategy.restart(), false);
            case RESUME -> supervised(clerk, SupervisorStrategy.resume(), false);
            case BACK_OFF ->
                BackoffSupervisor.props(BackoffOpts.onFailure(clerk, "clerk", Story.BACK_OFF, Story.BACK_OFF, 0));
        };
    }

    /**
     * For the control. Without this parent, an {@code Error} would reach the guardian and end the node, and the router would keep
     * sending to an actor that has stopped.
     */
    static Props routee(Side side) {
        return supervised(props(side), SupervisorStrategy.restart(), true);
    }

    private static Props supervised(Props child, SupervisorStrategy.Directive directive, boolean replaces) {
        return Props.create(Parent.class, () -> new Parent(child, directive, replaces));
    }

    private ClassicClerk(Side side, ActorContext context) {
        this.side = side;
        this.context = context;
        this.node = Adapter.toTyped(context.getSystem());
        this.name = context.getSelf().path().toStringWithAddress(node.address());
        this.rows = new RowWriter(
                side,
                due -> startTimer(due, Story.ROW_DELAY),
                number -> context.actorOf(Props.create(RowChild.class, () -> new RowChild(side, number))));
        this.backlog = new Backlog(
                side,
                due -> startTimer(due, Story.LINGER),
                write -> Patterns.pipe(write, context.getDispatcher()).to(context.getSelf()));
        side.ledger.started(name);
        while (side.story.kind().work() == Work.CHILDREN && children.size() < Story.CHILDREN) {
            children.add(context.actorOf(
                    Props.create(Child.class, () -> new Child(side)).withDispatcher(BLOCKING)));
        }
    }

    private void startTimer(Message due, Duration delay) {
        ActorRef self = context.getSelf();
        context.getSystem().scheduler().scheduleOnce(delay, self, due, context.getDispatcher(), self);
    }

    private Receive receive(Runnable stash, Runnable unstashAll) {
        return ReceiveBuilder.create()
                .match(Question.class, it -> onJob(new Ask(it.number(), Adapter.toTyped(context.getSender())), stash))
                .match(Job.class, job -> onJob(job, stash))
                .match(Finished.class, finished -> onFinished(finished, unstashAll))
                .match(Written.class, written -> onWritten(written, unstashAll))
                .match(BatchIsDue.class, backlog::onTimer)
                .match(RowIsDue.class, rows::onTimer)
                .build();
    }

    private void onEnd() {
        side.ledger.stopped(name);
        rows.onStop();
    }

    private void onJob(Job job, Runnable stash) throws InterruptedException {
        side.ledger.received(name, job.number());
        if (awaited.isPresent() || backlog.isClosed()) {
            stash.run();
            return;
        }
        if (!side.begin(name, job)) {
            context.stop(context.getSelf());
            return;
        }
        rows.onJob(job.number());
        if (side.isImmediate(job)) {
            side.finish(job, node);
            return;
        }
        Work work = side.story.kind().work();
        switch (work) {
            case RECEIVE -> side.work(job, node);
            case FUTURE, STASH ->
                Patterns.pipe(side.workLater(job), context.getDispatcher()).to(context.getSelf());
            case OWN_QUEUE, BATCHES, STASHED_BATCHES -> backlog.add(job);
            case CHILDREN -> children.get(passedOn++ % children.size()).forward(job, context);
        }
        awaited = work == Work.STASH ? Optional.of(job) : Optional.empty();
    }

    private void onWritten(Written written, Runnable unstashAll) {
        backlog.onWritten(written, node);
        if (side.story.kind().work().stashes()) {
            unstashAll.run();
        }
    }

    private void onFinished(Finished finished, Runnable unstashAll) {
        side.finish(finished.job(), node);
        if (awaited.equals(Optional.of(finished.job()))) {
            awaited = Optional.empty();
            unstashAll.run();
        }
    }

    private static final class WithStash extends AbstractActorWithStash {
        private final ClassicClerk clerk;

        WithStash(Side side) {
            clerk = new ClassicClerk(side, getContext());
        }

        @Override
        public Receive createReceive() {
            return clerk.receive(this::stash, this::unstashAll);
        }

        @Override
        public void postStop() throws Exception {
            clerk.onEnd();
            super.postStop();
        }
    }

    /** Akka gives an actor with a stash neither a priority mailbox nor one that drops messages. */
    private static final class WithoutStash extends AbstractActor {
        private final ClassicClerk clerk;

        static Props props(Side side, String mailbox) {
            return Props.create(WithoutStash.class, () -> new WithoutStash(side))
                    .withMailbox(mailbox);
        }

        WithoutStash(Side side) {
            clerk = new ClassicClerk(side, getContext());
        }

        @Override
        public Receive createReceive() {
            Runnable noStash = () -> {
                throw new IllegalStateException("work=stash needs mailbox=default");
            };
            return clerk.receive(noStash, noStash);
        }

        @Override
        public void postStop() {
            clerk.onEnd();
        }
    }

    /** Like a Scala match, it throws at a message that the actor does not know. */
    public static final class ResultsFirst extends UnboundedStablePriorityMailbox {
        public ResultsFirst(akka.actor.ActorSystem.Settings settings, Config config) {
            super(new PriorityGenerator() {
                @Override
                public int gen(Object message) {
                    Message known = (Message) message;
                    return known instanceof Finished || known instanceof Written ? 0 : 1;
                }
            });
        }
    }

    private static final class Child extends AbstractActor {
        private final Side side;

        Child(Side side) {
            this.side = side;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            Job.class,
                            job -> side.work(job, Adapter.toTyped(getContext().getSystem())))
                    .build();
        }
    }

    private static final class RowChild extends AbstractActorWithTimers {
        private final Side side;

        RowChild(Side side, int number) {
            this.side = side;
            getTimers().startSingleTimer("row", new RowIsDue(number), Story.ROW_DELAY);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(RowIsDue.class, due -> {
                        side.write(due.number());
                        getContext().stop(getSelf());
                    })
                    .build();
        }
    }

    /** Forwards to its one child. If that stops, it replaces it or ends too. */
    private static final class Parent extends AbstractActor {
        private final Props props;
        private final boolean replaces;
        private final SupervisorStrategy strategy;
        private ActorRef child;

        Parent(Props props, SupervisorStrategy.Directive directive, boolean replaces) {
            this.props = props;
            this.replaces = replaces;
            child = getContext().watch(getContext().actorOf(props, "clerk"));
            strategy = new OneForOneStrategy(
                    DeciderBuilder.matchAny(failure -> directive).build());
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return strategy;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Terminated.class, ended -> {
                        if (replaces) {
                            child = getContext().watch(getContext().actorOf(props, "clerk"));
                        } else {
                            getContext().stop(getSelf());
                        }
                    })
                    .matchAny(message -> child.forward(message, getContext()))
                    .build();
        }
    }
}
