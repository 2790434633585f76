package io.swell.replica.running;

import akka.actor.AbstractActor;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Dispatchers;
import akka.dispatch.MessageDispatcher;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Runs a classic actor as a typed one. The behavior stays in its own {@code receive} for as long as the classic actor is in its, so a
 * replica measures both kinds alike. Akka has no hook around another actor's {@code receive}, but every actor answers an {@link Identify}
 * once the messages before it are done.
 */
public final class ClassicActor {

    /** A message with the {@code sender()} that the classic actor sees. */
    record Sent(Object message, akka.actor.typed.ActorRef<Object> sender) {}

    /** Has as many threads as its actors need, so the one that waits never keeps the other from running. */
    private static final String ON_DEMAND = "swell.replica-host.user-code-dispatcher";

    private final ActorRef parent;

    /** The actor each time that it has caught up, and then empty when it has ended. */
    private final BlockingQueue<Optional<ActorRef>> answers = new LinkedBlockingQueue<>();

    private ClassicActor(ActorContext<Object> context, Props props) {
        String own = context.getExecutionContext() instanceof MessageDispatcher it ? it.id() : "";
        String onDemand = own.startsWith(ON_DEMAND) ? own : ON_DEMAND;
        boolean hasOwn = !props.dispatcher().equals(Dispatchers.DefaultDispatcherId())
                && !props.dispatcher().equals(own);
        Props placed = hasOwn ? props : props.withDispatcher(onDemand);
        this.parent = Adapter.actorOf(
                context,
                Props.create(Parent.class, () -> new Parent(placed, answers)).withDispatcher(onDemand),
                "classic");
        Adapter.watch(context, parent);
    }

    public static Behavior<Object> behavior(Props props) {
        return Behaviors.setup(context -> {
            ClassicActor classic = new ClassicActor(context, props);
            ActorRef actor = classic.answers
                    .take()
                    .orElseThrow(() ->
                            new IllegalStateException("the classic actor ended at its start; Akka has logged why"));
            return Behaviors.receive(
                    (same, message) -> message instanceof Sent sent
                            ? classic.deliver(actor, sent.message(), Adapter.toClassic(sent.sender()))
                            : classic.deliver(
                                    actor, message, Adapter.toClassic(context).sender()),
                    (same, signal) -> signal instanceof Terminated ? Behaviors.stopped() : Behaviors.same());
        });
    }

    private Behavior<Object> deliver(ActorRef actor, Object message, ActorRef sender) throws InterruptedException {
        actor.tell(message, sender);
        actor.tell(new Identify(this), parent);
        return answers.take().isPresent() ? Behaviors.same() : Behaviors.stopped();
    }

    /** Supervises in the classic way, which restarts. The typed actor could not, since it waits meanwhile. */
    private static final class Parent extends AbstractActor {

        private final BlockingQueue<Optional<ActorRef>> answers;

        Parent(Props props, BlockingQueue<Optional<ActorRef>> answers) {
            this.answers = answers;
            try {
                getContext().watch(getContext().actorOf(props, "actor")).tell(new Identify(this), getSelf());
            } catch (Throwable wrongProps) {
                postStop();
                throw wrongProps;
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            ActorIdentity.class,
                            identity -> identity.getActorRef().isPresent(),
                            identity -> answers.add(identity.getActorRef()))
                    .match(akka.actor.Terminated.class, ended -> getContext().stop(getSelf()))
                    .build();
        }

        @Override
        public void postStop() {
            answers.add(Optional.empty());
        }
    }
}
