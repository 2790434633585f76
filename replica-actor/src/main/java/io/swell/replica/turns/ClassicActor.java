package io.swell.replica.turns;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.DeadLetterSuppression;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Signal;
import akka.actor.typed.Terminated;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Dispatchers;
import akka.japi.pf.DeciderBuilder;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The typed actor above a classic one. It passes its messages on, and ends with it. Requests do not come this way; {@link ClassicTurns}
 * gives them to the classic actor.
 */
public final class ClassicActor extends ExtensibleBehavior<Object> {

    /** A message with the {@code sender()} that the classic actor sees. */
    public record Sent(Object message, akka.actor.typed.ActorRef<Object> sender) {}

    /** Tells a message for the actor from one that it sends to its parent. */
    private record Down(Object message) implements NoSerializationVerificationNeeded {}

    private record CatchUp(Runnable then) implements NoSerializationVerificationNeeded, DeadLetterSuppression {}

    private final ActorRef parent;
    private final Supplier<Optional<PoolEntries.Parent>> pool;

    /** Null until the parent has created it. */
    private volatile @Nullable ActorRef created;

    /** Why the actor could not be created. */
    private volatile @Nullable Throwable failedStart;

    /**
     * @param parentName of the classic actor between this one and the user's
     * @param turns null outside of a replica
     * @param pool the latest one that the actor stands in for
     */
    ClassicActor(
            ActorContext<Object> context,
            Props props,
            String parentName,
            String name,
            @Nullable ClassicTurns turns,
            Supplier<Optional<PoolEntries.Parent>> pool) {
        this.pool = pool;
        akka.actor.ActorContext own = Adapter.toClassic(context);
        String dispatcher = own.props().dispatcher();
        Props placed =
                props.dispatcher().equals(Dispatchers.DefaultDispatcherId()) ? props.withDispatcher(dispatcher) : props;
        boolean fits = ActorMailbox.fits(placed, own.system());
        Props ofParent = Props.create(Parent.class, () -> new Parent(placed, name, turns, fits))
                .withDispatcher(dispatcher);
        this.parent = turns == null || fits
                ? own.actorOf(ofParent, parentName)
                : ActorMailbox.actorOf(own, ofParent, parentName, turns);
        Adapter.watch(context, parent);
    }

    public static Behavior<Object> behavior(Props props) {
        return Behaviors.setup(
                context -> new ClassicActor(context, props, "classic", ActorNames.CLASSIC, null, Optional::empty));
    }

    /** The classic actor, or meanwhile what passes messages on to it. */
    ActorRef child() {
        return Objects.requireNonNullElse(created, parent);
    }

    /** Completes when the classic actor has had the messages that were passed on so far. */
    CompletionStage<Void> catchUp(ClassicTurns turns) {
        CompletableFuture<Void> passedOn = new CompletableFuture<>();
        parent.tell(new CatchUp(() -> passedOn.complete(null)), ActorRef.noSender());
        return passedOn.thenCompose(done -> turns.catchUp());
    }

    @Override
    public Behavior<Object> receive(TypedActorContext<Object> context, Object message) {
        parent.tell(new Down(message), Adapter.toClassic(context.asJava()).sender());
        return Behaviors.same();
    }

    @Override
    public Behavior<Object> receiveSignal(TypedActorContext<Object> context, Signal signal) {
        Throwable cause = signal instanceof ChildFailed failed ? failed.getCause() : failedStart;
        if (signal instanceof Terminated && cause != null) {
            throw new IllegalStateException("the classic actor could not start", cause);
        }
        return signal instanceof Terminated ? Behaviors.stopped() : Behaviors.same();
    }

    /** Supervises in the classic way, but also restarts after an error. A typed parent would not show what the actor has thrown. */
    private final class Parent extends AbstractActor {
        private final ActorRef child;
        private final SupervisorStrategy strategy;

        Parent(Props props, String name, @Nullable ClassicTurns turns, boolean fits) {
            this.strategy = new OneForOneStrategy(DeciderBuilder.matchAny(cause -> {
                        if (cause instanceof akka.actor.ActorInitializationException) {
                            failedStart = cause;
                        }
                        if (turns != null) {
                            turns.hasThrown(cause);
                        }
                        return directiveFor(cause);
                    })
                    .build());
            this.child = turns != null && fits
                    ? ActorMailbox.actorOf(getContext(), props, name, turns)
                    : getContext().actorOf(props, name);
            getContext().watch(child);
            created = child;
            if (turns != null && !fits) {
                turns.forwardTo(child);
            }
        }

        /** That of the pool's strategy, unless it escalates: the pool's parent may be on another node. */
        private SupervisorStrategy.Directive directiveFor(Throwable cause) {
            return pool.get()
                    .map(it -> it.strategy().decider())
                    .filter(written -> written.isDefinedAt(cause))
                    .map(written -> written.apply(cause))
                    .filter(directive -> !directive.equals(SupervisorStrategy.escalate()))
                    .orElseGet(() -> cause instanceof Exception
                            ? SupervisorStrategy.defaultDecider().apply(cause)
                            : (SupervisorStrategy.Directive) SupervisorStrategy.restart());
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return strategy;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Down.class, down -> child.forward(down.message(), getContext()))
                    .match(CatchUp.class, order -> order.then().run())
                    .match(akka.actor.Terminated.class, ended -> getContext().stop(getSelf()))
                    .matchAny(message -> pool.get()
                            .ifPresentOrElse(it -> it.pool().forward(message, getContext()), () -> unhandled(message)))
                    .build();
        }
    }
}
