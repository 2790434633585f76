package io.swell.replica.turns;

import static java.util.Objects.requireNonNull;

import akka.actor.DeadLetterSuppression;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Props;
import akka.actor.typed.Signal;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.internal.BehaviorImpl;
import akka.actor.typed.internal.InterceptorImpl;
import akka.actor.typed.internal.Supervisor;
import akka.actor.typed.internal.UnstashException;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.replica.ReplicaContext;
import io.swell.replica.Routee;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.inspection.ActorTree;
import io.swell.replica.inspection.StashWatch;
import io.swell.replica.inspection.Supervision;
import io.swell.replica.inspection.TimerWait;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.threads.DefaultThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.reflect.ClassTag;

/**
 * Starts, restarts and stops the user's actor, and gives a typed one its turns. It surrounds that actor's behavior, including its own
 * supervisors, and passes each message through. A classic actor runs below a {@link ClassicActor}, and has {@link ClassicTurns}.
 *
 * <p>A request may be at fault for an exception that would have stopped the actor, so the actor is restarted and its replica stays. An actor that fails by itself ends its replica,
 * and the controller delays the next start. In a local pool, the pool starts, supervises and stops the actor, and this class only observes it.
 *
 * @param <M> class of the actor's messages
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class ActorLife<M> extends BehaviorInterceptor<Object, Object> implements TurnTaker, TurnQueue.Owner {

    /** They pass no mailbox, and end here. */
    private enum Own implements NoSerializationVerificationNeeded, DeadLetterSuppression {
        FAIL,
        RENEW
    }

    /** The only exception that Swell's own supervisor handles. */
    private static final class Restart extends RuntimeException {
        private static final long serialVersionUID = 1;

        Restart(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    /** @param above null in a local pool */
    private record Classic(@Nullable ClassicActor above, ClassicTurns turns) {}

    private static final AtomicLong LISTENERS = new AtomicLong();

    private final Supplier<Routee<M>> latest;
    private final Supervision supervision = new Supervision();
    private final StashWatch stashes = new StashWatch();
    private final CompletableFuture<Void> setUp = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile @Nullable ActorRef<Object> actor;
    private @Nullable ReplicaLog log;
    private @Nullable ActorInbox inbox;
    /** Null outside of a replica, and for the actor of handles. */
    private @Nullable SpawningContext ofRouters;

    private Runnable releaseName = () -> {};

    /** Is told the actor before its code runs. Null unless it belongs to a local pool. */
    private @Nullable Consumer<ActorRef<Object>> whenPlaced;

    private volatile @Nullable TurnQueue queue;
    private volatile @Nullable Classic classic;
    private volatile Routee<M> routee;
    private volatile TimerWait.@Nullable Routine routine;
    private volatile boolean isStopping;
    private volatile boolean hasEverAnswered;

    // The actor's thread only.
    private Behavior<Object> current = Behaviors.empty();

    /** False while Swell's supervisor waits for the actor's children to stop. */
    private boolean isSetUp;

    /** What the actor has thrown in its latest turn. */
    private @Nullable Throwable thrown;

    /** The same, if no supervisor has handled it. After a request, it waits until that has failed and its scopes are closed. */
    private @Nullable Throwable unhandled;

    /** Whether a request has failed with that exception, which logs it. */
    private boolean isReported;

    /** Whether a request has had its turn since the latest setup. */
    private boolean hasHadRequest;

    private boolean isRequest;

    /** Unstashing into the same behavior passes messages through here again. */
    private boolean isInside;

    public ActorLife(Supplier<Routee<M>> latest) {
        super(Object.class);
        this.latest = latest;
        this.routee = latest.get();
    }

    /** The stage completes when the actor is ready, and fails if it ends before. */
    public CompletionStage<Void> start(ReplicaContext context, ActorInbox requests) {
        inbox = requests;
        ofRouters = context instanceof SpawningContext own && own.gauge().isOfRouters() ? own : null;
        log = new ReplicaLog(context.replica().toString());
        ActorNames names = ActorNames.of(context.system());
        DeploymentId deployment = context.replica().deployment();
        int number = names.take(deployment);
        if (PoolEntries.get(context.system().classicSystem())
                .parentOf(deployment)
                .isEmpty()) {
            releaseName = () -> names.release(deployment, number);
        }
        ActorRef<Object> spawned;
        try {
            // The public onFailure(Class, …) has one return type in Pekko 1.0, and another from 1.1.
            spawned = spawn(
                    context,
                    Supervisor.<Object, Restart>apply(
                            Behaviors.intercept(
                                    () -> this, Behaviors.<Object>setup(own -> behaviorOf(own, deployment, number))),
                            SupervisorStrategy.restart().withLoggingEnabled(false),
                            ClassTag.apply(Restart.class)),
                    ActorNames.nameOf(ActorNames.TYPED, number));
        } catch (RuntimeException | LinkageError e) {
            releaseName.run();
            throw e;
        }
        actor = spawned;
        var _ = setUp.thenRun(() -> routee.readyKey()
                .ifPresentOrElse(key -> awaitRegistration(context, key, spawned), () -> ready.complete(null)));
        return ready;
    }

    /** To be called before {@code startInPool}, and in place of {@link #start}. */
    public void joinPool(ActorInbox requests, Consumer<ActorRef<Object>> placed) {
        inbox = requests;
        whenPlaced = placed;
        var _ = setUp.thenRun(this::skipReadiness);
    }

    public boolean isOfLocalPool() {
        return whenPlaced != null;
    }

    public void startInPool(akka.actor.ActorContext pool, akka.actor.Props props) {
        ClassicTurns turns = new ClassicTurns(this, requireNonNull(inbox));
        classic = new Classic(null, turns);
        actor = Adapter.toTyped(ActorMailbox.actorOf(pool, props, null, turns));
    }

    public void startInPool(ActorContext<?> pool, Props props) {
        ActorMailbox.prepare(
                ActorMailbox.anyChildOf(pool.getSelf().path()), pool.getSystem().classicSystem());
        actor = pool.spawnAnonymous(
                Behaviors.intercept(() -> this, routee.behavior().unsafeCast()),
                MailboxSelector.fromConfig(ActorMailbox.ID).withNext(props));
    }

    /** Lets a replica end with the actor of its pool. The stage is that of {@link #start}. */
    public CompletionStage<Void> endWith(ActorContext<?> replica) {
        replica.watch(actor());
        return ready;
    }

    public void skipReadiness() {
        ready.complete(null);
    }

    /** The actor has its queue, and has not run yet. */
    void isPlaced(TurnQueue its) {
        if (whenPlaced != null) {
            whenPlaced.accept(Adapter.toTyped(its.context().self()));
        }
    }

    public void classicHasThrown(Throwable cause) {
        requireNonNull(classic).turns.hasThrown(cause);
    }

    private Behavior<Object> behaviorOf(ActorContext<Object> own, DeploymentId deployment, int number) {
        if (routee.props().isEmpty()) {
            return routee.behavior().unsafeCast();
        }
        ClassicTurns turns = new ClassicTurns(this, requireNonNull(inbox));
        // The parent has the deployment's name, by which the entries for the actor's children differ from those of
        // other deployments.
        String name = ActorNames.nameOf(ActorNames.CLASSIC, number);
        PoolEntries.get(own.getSystem().classicSystem())
                .applyBelow(own.getSelf().path().child(deployment.name()).child(name), deployment);
        ClassicActor above = new ClassicActor(
                own,
                routee.props().get(),
                deployment.name(),
                name,
                turns,
                () -> PoolEntries.get(own.getSystem().classicSystem()).parentOf(deployment));
        classic = new Classic(above, turns);
        turns.call(); // it may have started already, and its calls have gone to its predecessor
        return above;
    }

    /** The actor with the program's code. A classic one runs below {@link #actor}. */
    public ActorRef<?> programsActor() {
        Classic present = classic;
        ClassicActor above = present == null ? null : present.above();
        return above == null ? actor() : Adapter.toTyped(above.child());
    }

    /** Another context than Swell's cannot choose a mailbox, so it spawns a parent that can. */
    private static ActorRef<Object> spawn(ReplicaContext context, Behavior<Object> behavior, String name) {
        if (context instanceof SpawningContext own) {
            return own.spawn(behavior, name, withMailbox(own.actor(), name));
        }
        return context.spawn(
                Behaviors.setup(parent -> {
                    ActorRef<Object> child = parent.spawn(behavior, name, withMailbox(parent, name));
                    parent.watch(child); // and ends with it, by the death pact
                    return Behaviors.receiveMessage(message -> {
                        child.tell(message);
                        return Behaviors.same();
                    });
                }),
                name);
    }

    /** It names the parent's dispatcher, since Akka does not resolve "same as parent" for an actor in {@code akka.actor.deployment}. */
    private static Props withMailbox(ActorContext<?> parent, String name) {
        akka.actor.ActorContext classicParent = Adapter.toClassic(parent);
        ActorMailbox.prepare(parent.getSelf().path().child(name), classicParent.system());
        return MailboxSelector.fromConfig(ActorMailbox.ID)
                .withDispatcherFromConfig(classicParent.props().dispatcher());
    }

    /** Subscribes with an actor of its own, since a subscription lasts as long as its subscriber. */
    private <T> void awaitRegistration(ReplicaContext context, ServiceKey<T> key, ActorRef<?> awaited) {
        String prefix = awaited.path() + "/";
        Behavior<Object> listener = Behaviors.setup(own -> {
            own.getSystem()
                    .receptionist()
                    .tell(Receptionist.subscribe(key, own.getSelf().narrow()));
            own.watchWith(awaited, "ended");
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Receptionist.Listing listing
                        && listing.getServiceInstances(key).stream()
                                .anyMatch(it -> (it.path() + "/").startsWith(prefix))) {
                    ready.complete(null);
                }
                return ready.isDone() || !(message instanceof Receptionist.Listing)
                        ? Behaviors.stopped()
                        : Behaviors.same();
            });
        });
        context.system()
                .systemActorOf(listener, "swell-readiness-" + LISTENERS.incrementAndGet(), DefaultThreads.props());
    }

    /** Has the actor call {@link ActorInbox#serve}, behind the messages in its mailbox. It also does so after each setup. */
    void call() {
        Classic below = classic;
        TurnQueue own = queue;
        if (below != null) {
            below.turns.call();
        } else if (own != null) {
            own.call();
        }
    }

    /** Completes when the started actor has had the messages that were sent straight to it, or has ended. */
    public CompletionStage<Void> catchUp() {
        return requireNonNull(queue)
                .catchUp()
                .thenCompose(passedOn -> {
                    Classic below = classic;
                    return below == null || below.above == null
                            ? CompletableFuture.completedFuture(null)
                            : below.above.catchUp(below.turns);
                })
                .applyToEither(stopped, done -> null);
    }

    public ActorRef<Object> actor() {
        if (actor == null) {
            throw new IllegalStateException("the handler has not been started");
        }
        return actor;
    }

    void hasAnswered() {
        if (!hasEverAnswered) {
            hasEverAnswered = true;
        }
    }

    public boolean hasEnded() {
        return stopped.isDone();
    }

    /** What the actor had before its first request. The first call is to come then, on its thread. */
    public TimerWait.Routine routine() {
        TimerWait.Routine known = routine;
        if (known == null) {
            known = TimerWait.Routine.of(ActorTree.of(Adapter.toClassic(actor())));
            routine = known;
        }
        return known;
    }

    public boolean hasStopMessage() {
        return routee.stopMessage().isPresent();
    }

    public boolean isStopping() {
        return isStopping;
    }

    /** Sends the stop message once, and completes when the actor has ended. Without such a message, the actor ends with its replica. */
    public CompletionStage<Void> stop() {
        boolean wasStopping = isStopping;
        isStopping = true;
        if (actor == null || ready.isCompletedExceptionally() || stopped.isDone() || !hasStopMessage()) {
            return CompletableFuture.completedFuture(null);
        }
        if (!wasStopping) {
            actor.tell(routee.stopMessage().orElseThrow());
        }
        return stopped;
    }

    /** Code that was written for a pool does not expect to start anew while its node runs, so the host warns. */
    private void reportRenewal() {
        if (ofRouters != null && ready.isDone()) {
            ofRouters.host().tell(new ReplicaNews.StartsAnew(ofRouters.replica()));
        }
    }

    @Override
    public void attach(TurnQueue own) {
        queue = own;
        isPlaced(own);
    }

    @Override
    public Behavior<Object> aroundStart(TypedActorContext<Object> own, PreStartTarget<Object> target) {
        hasHadRequest = false;
        try {
            TurnQueue.of(Adapter.toClassic(own.asJava().getSelf())).belongTo(this);
            Behavior<Object> first = target.start(own);
            if (!Behavior.isAlive(first)) {
                hasStopped();
                return first;
            }
            current = supervision.watch(first);
            stashes.reset();
            isSetUp = true;
            noteRestart();
            call();
            return current;
        } catch (Throwable e) {
            ready.completeExceptionally(e);
            stopped.complete(null);
            throw e;
        }
    }

    /** A supervisor with a back-off also swallows the exception of a setup. */
    private void noteRestart() {
        if (classic == null) {
            setRestarting(supervision.isRestarting());
        }
    }

    /** On the thread that gives the turns. The actor is set up when this is first false. */
    void setRestarting(boolean is) {
        requireNonNull(inbox).setRestarting(is);
        if (!is && !setUp.isDone()) {
            setUp.complete(null);
        }
    }

    /** Whether its owner has registered it again, and may have closed the old arguments. The waiting requests go to the new actor. */
    boolean isOutdated() {
        return !routee.equals(latest.get()) && !isStopping;
    }

    /** For the turns of a classic actor, once they have retired. */
    void renew() {
        requireNonNull(queue).call();
    }

    static Throwable renewed() {
        return new IllegalStateException("it was registered again, and has started anew");
    }

    @Override
    public void serve() throws Exception {
        if (!isSetUp) {
            return;
        }
        Classic below = classic;
        if (below == null ? isOutdated() : below.turns.isRetired()) {
            requireNonNull(queue).invoke(Own.RENEW, null);
        } else if (below == null) {
            requireNonNull(inbox).serve(this);
            if (unhandled != null) {
                requireNonNull(queue).invoke(Own.FAIL, null);
            }
        }
    }

    @Override
    public boolean takesMessages() {
        return unhandled == null && requireNonNull(queue).isOpen();
    }

    @Override
    public void receive(Object message) {
        hasHadRequest = true;
        thrown = null;
        isRequest = true;
        requireNonNull(queue).invoke(message, null);
        isRequest = false;
    }

    @Override
    public boolean isInTurn() {
        return false;
    }

    @Override
    public @Nullable Throwable endTurn() {
        Throwable failure = thrown;
        thrown = null;
        return failure;
    }

    /** @param wasOpen whether its caller learns of that */
    void requestHasFailed(boolean wasOpen) {
        isReported = wasOpen && unhandled != null;
    }

    @Override
    public boolean hasStashed() {
        return stashes.hasStashed();
    }

    @Override
    public Behavior<Object> aroundReceive(TypedActorContext<Object> own, Object message, ReceiveTarget<Object> target) {
        if (message == Own.FAIL) {
            throw failed();
        }
        if (message == Own.RENEW) {
            reportRenewal();
            routee = latest.get();
            Throwable cause = renewed();
            requireNonNull(inbox).hasThrown(cause, true);
            throw new Restart(cause);
        }
        return isInside ? target.apply(own, message) : observe(own, () -> target.apply(own, message));
    }

    @Override
    public Behavior<Object> aroundSignal(TypedActorContext<Object> own, Signal signal, SignalTarget<Object> target) {
        if (isInside) {
            return target.apply(own, signal);
        }
        if (!(signal instanceof PreRestart || signal instanceof PostStop)) {
            return observe(own, () -> target.apply(own, signal));
        }
        try {
            // An actor without a supervisor expects no restart, and closes what it has opened at PostStop.
            return Behavior.interpretSignal(current, own, PostStop.instance());
        } catch (Throwable e) {
            throw unchecked(e);
        } finally {
            current = Behaviors.empty();
            isSetUp = false;
        }
    }

    /** Passes a message or a signal through, and notes what the actor throws, becomes and stashes. */
    private Behavior<Object> observe(TypedActorContext<Object> own, Supplier<Behavior<Object>> passThrough) {
        Behavior<Object> next = Behaviors.same();
        isInside = true;
        try {
            next = watched(unlessFailed(passThrough.get()));
        } catch (Throwable e) {
            unhandled = causeOf(e);
            requireNonNull(queue).exitIfFatal(unhandled);
            if (e instanceof UnstashException<?> unstashing) {
                current = below(unstashing.behavior().unsafeCast());
            }
        }
        isInside = false;
        noteRestart();
        Throwable handled = supervision.takeFailure();
        Throwable failure = unhandled;
        if (failure == null && handled != null) {
            failure = causeOf(handled);
            requireNonNull(inbox).hasThrown(failure, false);
        }
        lookAtStashes(own, failure);
        if (isRequest) {
            thrown = failure;
        } else if (unhandled != null) {
            throw failed();
        }
        return next;
    }

    private Behavior<Object> watched(Behavior<Object> next) {
        if (next == Behaviors.same() || Behavior.isUnhandled(next) || !Behavior.isAlive(next)) {
            return next;
        }
        Behavior<Object> before = current;
        current = supervision.watch(below(next));
        return current == before ? Behaviors.same() : current; // or Akka would build each of Swell's layers anew
    }

    /** Unstashing into the same behavior returns the actor's whole stack, with this interceptor in it. */
    @SuppressWarnings("unchecked") // as unchecked as in Akka
    private Behavior<Object> below(Behavior<Object> stack) {
        for (Behavior<?> rest = stack; rest instanceof InterceptorImpl<?, ?> layer; rest = layer.nestedBehavior()) {
            if (equals(layer.interceptor())) {
                return (Behavior<Object>) layer.nestedBehavior();
            }
        }
        return stack;
    }

    private void lookAtStashes(TypedActorContext<Object> own, @Nullable Throwable failure) {
        ActorInbox requests = requireNonNull(inbox);
        if (classic != null) {
            return;
        }
        if (failure != null || supervision.isRestarting()) {
            stashes.reset();
        }
        if (!isRequest) {
            requests.hadOwnMessage();
        }
        int left = stashes.look(unhandled == null ? current : Behaviors.empty(), own, isRequest);
        if (left > 0) {
            requests.leftStash(left, failure);
        }
    }

    @Override
    public Puller.@Nullable Loan loan() {
        return classic == null ? requireNonNull(inbox).loan() : null;
    }

    @Override
    public void actorHasEnded() {
        releaseName.run();
        hasStopped();
    }

    private void hasStopped() {
        ready.completeExceptionally(new IllegalStateException("the actor stopped before it was ready"));
        stopped.complete(null);
    }

    /** A supervisor that stops its actor returns the exception instead of throwing it. */
    private static Behavior<Object> unlessFailed(Behavior<Object> next) throws Throwable {
        if ((Object) next instanceof BehaviorImpl.FailedBehavior failed) {
            throw failed.cause();
        }
        return next;
    }

    private static Throwable causeOf(Throwable thrown) {
        return thrown instanceof UnstashException<?> unstashing ? unstashing.cause() : thrown;
    }

    private RuntimeException failed() {
        Throwable cause = requireNonNull(unhandled);
        boolean isKnown = isReported;
        unhandled = null;
        isReported = false;
        boolean mayBeOfRequest = isKnown || (hasHadRequest && hasEverAnswered);
        if (!mayBeOfRequest || isStopping || isOfLocalPool()) {
            ready.completeExceptionally(cause);
            return unchecked(cause);
        }
        if (!isKnown) {
            requireNonNull(log).actorRestarted(cause);
        }
        requireNonNull(inbox).hasThrown(cause, true);
        return new Restart(cause);
    }

    /** Akka would end the process for an error. */
    private static RuntimeException unchecked(Throwable cause) {
        return cause instanceof RuntimeException exception ? exception : new IllegalStateException(cause);
    }
}
