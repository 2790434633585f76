package io.swell.replica.running;

import akka.actor.AbstractActor;
import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.DeadLetterSuppression;
import akka.actor.Identify;
import akka.actor.InternalActorRef;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.Terminated;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Dispatchers;
import akka.dispatch.Envelope;
import akka.dispatch.MessageDispatcher;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.BackoffSupervisor;
import akka.pattern.HandleBackoff;
import io.swell.replica.threads.ThreadsOnDemand;
import io.swell.shared.transport.ForwardingRef;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;

/**
 * Runs a classic actor as a typed one. The behavior stays in its own {@code receive} for as long as the classic actor is in its, so a
 * replica measures both kinds alike. Akka has no hook around another actor's {@code receive}, but every actor answers an {@link Identify}
 * once the messages before it are done. A supervisor, such as a {@link BackoffSupervisor}, only passes messages on, so its one child is
 * asked too.
 */
public final class ClassicActor extends ExtensibleBehavior<Object> {

    /** A message with the {@code sender()} that the classic actor sees. */
    record Sent(Object message, akka.actor.typed.ActorRef<Object> sender) {}

    private enum Own implements NoSerializationVerificationNeeded, DeadLetterSuppression {
        FIND_CHILD,
        READ_STASH
    }

    /** Has as many threads as its actors need, so the one that waits never keeps the other from running. */
    private static final String ON_DEMAND = "swell.replica-host.user-code-dispatcher";

    /** Nothing announces the end of a back-off, or that a question was lost with a stopping actor's mailbox. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Nor that a message has left a stash. */
    private static final Duration STASH_PAUSE = Duration.ofMillis(10);

    private final ActorContext<Object> context;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final ActorRef parent;
    private final ActorRef actor;
    private final boolean backsOff;
    private final boolean supervises;

    /** Of a {@link BackoffSupervisor}; null during its back-off. */
    private @Nullable ActorRef child;

    /** As of the latest answer of the actor that does the work. */
    private volatile @Nullable Vector<Envelope> stash;

    private @Nullable Object latest;
    private boolean willReadStash;

    private ClassicActor(ActorContext<Object> context, Props props) throws InterruptedException {
        String own = context.getExecutionContext() instanceof MessageDispatcher it ? it.id() : "";
        String onDemand = own.startsWith(ON_DEMAND) ? own : ON_DEMAND;
        boolean hasOwn = !props.dispatcher().equals(Dispatchers.DefaultDispatcherId())
                && !props.dispatcher().equals(own);
        Props placed = hasOwn ? props : props.withDispatcher(onDemand);
        BlockingQueue<Optional<ActorRef>> created = new LinkedBlockingQueue<>();
        this.context = context;
        this.parent = Adapter.actorOf(
                context,
                Props.create(Parent.class, () -> new Parent(placed, created, failure))
                        .withDispatcher(onDemand),
                "classic");
        Adapter.watch(context, parent);
        ActorRef first = created.take().orElse(null);
        if (first == null || !hasCaughtUp(first)) {
            throw new IllegalStateException("the classic actor ended at its start; Akka has logged why");
        }
        this.actor = first;
        this.backsOff = instanceOf(first) instanceof HandleBackoff;
        this.supervises = hasOwnStrategy(instanceOf(first));
        if (supervises) {
            LoggedFailures.of(context.getSystem()).listen(first, failure::set);
        }
        if (backsOff) {
            findChild();
        }
    }

    public static Behavior<Object> behavior(Props props) {
        return Behaviors.setup(context -> new ClassicActor(context, props));
    }

    boolean isRestarting() {
        return backsOff && (child == null || hasEnded(child));
    }

    /** What the actor has thrown since the last call. */
    @Nullable
    Throwable takeFailure() {
        return failure.getAndSet(null);
    }

    /** While that is above 0, this behavior gets turns in which it reads the stash again. */
    int stashSize() {
        Vector<Envelope> read = stash;
        int size = read == null ? 0 : read.length();
        if (size > 0 && !willReadStash) {
            willReadStash = true;
            context.scheduleOnce(STASH_PAUSE, context.getSelf(), Own.READ_STASH);
        }
        return size;
    }

    boolean hasStashedLatest() {
        Vector<Envelope> read = stash;
        return read != null && read.length() > 0 && read.last().message() == latest;
    }

    @Override
    public Behavior<Object> receive(TypedActorContext<Object> same, Object message) throws InterruptedException {
        if (message == Own.FIND_CHILD) {
            if (stashSize() > 0) {
                failure.compareAndSet(null, stoppedBelow());
            }
            stash = null;
            findChild();
            return Behaviors.same();
        }
        stash = null;
        willReadStash &= message != Own.READ_STASH;
        latest = message instanceof Sent sent ? sent.message() : message;
        ActorRef worker = backsOff ? child : supervisedChild();
        Answer answer = new Answer((InternalActorRef) parent);
        // Waking another thread, and being woken by it, takes ten times as long as the rest of a message.
        ThreadsOnDemand.runHere(() -> {
            if (message instanceof Sent sent) {
                actor.tell(sent.message(), Adapter.toClassic(sent.sender()));
            } else if (message != Own.READ_STASH) {
                actor.tell(message, Adapter.toClassic(context).sender());
            }
            actor.tell(new Identify(0), answer);
        });
        if (!isAlive(answer.awaitFrom(actor))) {
            return Behaviors.stopped();
        }
        if (worker != null && !hasCaughtUp(worker) && backsOff) {
            failure.compareAndSet(null, stoppedBelow());
        }
        return Behaviors.same();
    }

    private static IllegalStateException stoppedBelow() {
        return new IllegalStateException("the actor has stopped below its BackoffSupervisor");
    }

    @Override
    public Behavior<Object> receiveSignal(TypedActorContext<Object> same, Signal signal) {
        if (signal instanceof PostStop && supervises) {
            LoggedFailures.of(context.getSystem()).forget(actor);
        }
        return signal instanceof Terminated ? Behaviors.stopped() : Behaviors.same();
    }

    /** The only child of a supervisor; null if that is busy, since it then has work of its own. */
    private @Nullable ActorRef supervisedChild() {
        if (!supervises
                || !(actor instanceof ActorRefWithCell ref)
                || ref.children().sizeCompare(1) != 0) {
            return null;
        }
        ActorRef only = ref.children().headOption().getOrElse(() -> null);
        return only != null && ChildMarkers.isIdle(only) ? only : null;
    }

    private void findChild() throws InterruptedException {
        ActorRef found = ask(actor, BackoffSupervisor.getCurrentChild()) instanceof BackoffSupervisor.CurrentChild it
                ? it.getRef().orElse(null)
                : null;
        child = found != null && hasCaughtUp(found) ? found : null;
        if (child == null) {
            context.scheduleOnce(PAUSE, context.getSelf(), Own.FIND_CHILD);
        } else {
            context.watchWith(Adapter.toTyped(child), Own.FIND_CHILD);
        }
    }

    /** False if the actor has ended. */
    private boolean hasCaughtUp(ActorRef asked) throws InterruptedException {
        return isAlive(ask(asked, new Identify(0)));
    }

    private static boolean isAlive(@Nullable Object answer) {
        return answer instanceof ActorIdentity identity
                && identity.getActorRef().isPresent();
    }

    private @Nullable Object ask(ActorRef asked, Object question) throws InterruptedException {
        Answer answer = new Answer((InternalActorRef) parent);
        asked.tell(question, answer);
        return answer.awaitFrom(asked);
    }

    @SuppressWarnings("ReferenceEquality") // equals ignores the decider of a strategy
    private static boolean hasOwnStrategy(@Nullable Object instance) {
        return instance instanceof Actor it && it.supervisorStrategy() != SupervisorStrategy.defaultStrategy();
    }

    @SuppressWarnings("deprecation") // exact for an actor of this JVM
    static boolean hasEnded(ActorRef local) {
        return local.isTerminated();
    }

    private static @Nullable Object instanceOf(ActorRef local) {
        return local instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell
                ? cell.actor()
                : null;
    }

    /** Takes an answer on the thread that gives it. */
    @SuppressWarnings("serial") // never serialized by Java
    private final class Answer extends ForwardingRef {
        private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();
        private final InternalActorRef asker;

        Answer(InternalActorRef asker) {
            this.asker = asker;
        }

        /** Null if the actor has ended without an answer. */
        @Nullable
        Object awaitFrom(ActorRef asked) throws InterruptedException {
            Object first;
            do {
                first = arrived.poll(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
            } while (first == null && !hasEnded(asked));
            return first;
        }

        @Override
        public void $bang(Object message, ActorRef sender) {
            if (message instanceof ActorIdentity identity) {
                // On its thread, and behind the messages that it has unstashed.
                Vector<Envelope> read = Stashes.ofClassic(
                        identity.getActorRef().map(ClassicActor::instanceOf).orElse(null));
                stash = read == null ? stash : read;
            }
            arrived.add(message);
        }

        @Override
        protected InternalActorRef target() {
            return asker;
        }
    }

    /** Supervises in the classic way, but also restarts after an error. The typed actor above could not, since it waits meanwhile. */
    private static final class Parent extends AbstractActor {
        private final BlockingQueue<Optional<ActorRef>> created;
        private final SupervisorStrategy strategy;

        Parent(Props props, BlockingQueue<Optional<ActorRef>> created, AtomicReference<@Nullable Throwable> failure) {
            this.created = created;
            this.strategy = new OneForOneStrategy(DeciderBuilder.matchAny(cause -> {
                        failure.set(cause);
                        return cause instanceof Exception
                                ? SupervisorStrategy.defaultDecider().apply(cause)
                                : (SupervisorStrategy.Directive) SupervisorStrategy.restart();
                    })
                    .build());
            try {
                created.add(Optional.of(getContext().watch(getContext().actorOf(props, "actor"))));
            } catch (Throwable wrongProps) {
                postStop();
                throw wrongProps;
            }
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return strategy;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(akka.actor.Terminated.class, ended -> getContext().stop(getSelf()))
                    .build();
        }

        @Override
        public void postStop() {
            created.add(Optional.empty());
        }
    }
}
