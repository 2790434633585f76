package io.swell.stories;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorRef;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.pattern.Patterns;
import io.swell.stories.Message.Ask;
import io.swell.stories.Message.Finished;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.Question;
import io.swell.stories.Story.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A story's classic actor. It knows nothing of Swell. */
final class ClassicClerk extends AbstractActorWithStash {

    private static final String BLOCKING = "akka.actor.default-blocking-io-dispatcher";

    private final Side side;
    private final ActorSystem<?> node = Adapter.toTyped(getContext().getSystem());
    private final String name = getSelf().path().toStringWithAddress(node.address());
    private final List<ActorRef> children = new ArrayList<>();
    private Optional<Job> awaited = Optional.empty();
    private int passedOn;

    static Props props(Side side) {
        Props plain = Props.create(ClassicClerk.class, () -> new ClassicClerk(side));
        Props clerk = side.story.kind().work() == Work.RECEIVE ? plain.withDispatcher(BLOCKING) : plain;
        return switch (side.story.kind().supervisor()) {
            case NONE -> clerk;
            case RESTART -> supervised(clerk, SupervisorStrategy.restart());
            case RESUME -> supervised(clerk, SupervisorStrategy.resume());
            case BACK_OFF ->
                BackoffSupervisor.props(BackoffOpts.onFailure(clerk, "clerk", Story.BACK_OFF, Story.BACK_OFF, 0));
        };
    }

    /** For the control. Without this parent, an {@code Error} would reach the guardian and end the node. */
    static Props routee(Side side) {
        return supervised(props(side), SupervisorStrategy.restart());
    }

    private static Props supervised(Props child, SupervisorStrategy.Directive directive) {
        return Props.create(Parent.class, () -> new Parent(child, directive));
    }

    private ClassicClerk(Side side) {
        this.side = side;
        side.ledger.started(name);
        while (side.story.kind().work() == Work.CHILDREN && children.size() < Story.CHILDREN) {
            children.add(getContext()
                    .actorOf(Props.create(Child.class, () -> new Child(side)).withDispatcher(BLOCKING)));
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Question.class, it -> onJob(new Ask(it.number(), Adapter.toTyped(getSender()))))
                .match(Job.class, this::onJob)
                .match(Finished.class, this::onFinished)
                .build();
    }

    private void onJob(Job job) throws InterruptedException {
        side.ledger.received(name, job.number());
        if (awaited.isPresent()) {
            stash();
            return;
        }
        if (!side.begin(name, job)) {
            getContext().stop(getSelf());
            return;
        }
        Work work = side.story.kind().work();
        switch (work) {
            case RECEIVE -> side.work(job, node);
            case FUTURE, STASH ->
                Patterns.pipe(side.workLater(job), getContext().getDispatcher()).to(getSelf());
            case CHILDREN -> children.get(passedOn++ % children.size()).forward(job, getContext());
        }
        awaited = work == Work.STASH ? Optional.of(job) : Optional.empty();
    }

    private void onFinished(Finished finished) {
        side.finish(finished.job(), node);
        if (awaited.equals(Optional.of(finished.job()))) {
            awaited = Optional.empty();
            unstashAll();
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

    /** Forwards to its one child, and ends with it. */
    private static final class Parent extends AbstractActor {
        private final ActorRef child;
        private final SupervisorStrategy strategy;

        Parent(Props props, SupervisorStrategy.Directive directive) {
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
                    .match(Terminated.class, ended -> getContext().stop(getSelf()))
                    .matchAny(message -> child.forward(message, getContext()))
                    .build();
        }
    }
}
