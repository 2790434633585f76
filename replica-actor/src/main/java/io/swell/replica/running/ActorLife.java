package io.swell.replica.running;

import static java.util.Objects.requireNonNull;

import akka.actor.DeadLetterSuppression;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.UnhandledMessage;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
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
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.replica.ReplicaContext;
import io.swell.replica.Routee;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.reflect.ClassTag;

/**
 * Starts, restarts and stops the user's actor. It surrounds that actor's behavior, including its own supervisors, and runs that behavior
 * itself, so that one signal can give it a whole run of messages.
 *
 * <p>A request may be at fault for an exception that would have stopped the actor, so the actor is restarted and its replica stays. An actor that fails by itself ends its replica,
 * and the controller delays the next start.
 *
 * @param <M> class of the actor's messages
 */
final class ActorLife<M> extends BehaviorInterceptor<Object, Object> {

    /** Requests wait in the inbox. */
    private enum Call implements NoSerializationVerificationNeeded, DeadLetterSuppression {
        INSTANCE
    }

    private enum Source {
        REQUEST,
        MAILBOX,
        SIGNAL
    }

    /** The only exception that Swell's own supervisor handles. */
    private static final class Restart extends RuntimeException {
        private static final long serialVersionUID = 1;

        Restart(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    private static final AtomicLong LISTENERS = new AtomicLong();

    private final Supplier<Routee<M>> latest;
    private final Supervision supervision = new Supervision();
    private final StashWatch stashes = new StashWatch();
    private final CompletableFuture<Void> setUp = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private @Nullable ActorRef<Object> actor;
    private @Nullable ReplicaLog log;
    private @Nullable ActorInbox inbox;
    private volatile Routee<M> routee;
    private volatile boolean isStopping;
    private volatile boolean hasEverAnswered;

    // The actor's thread only.
    private @Nullable TypedActorContext<Object> context;
    private Behavior<Object> current = Behaviors.empty();

    /** How the present signal ends for Akka: with this behavior, unless there is an exception that no supervisor has handled. */
    private Behavior<Object> result = Behaviors.same();

    private @Nullable Throwable unhandled;

    /** Whether a request has failed with that exception, which logs it. */
    private boolean isReported;

    /** Whether a request has had its turn since the latest setup. */
    private boolean hasHadRequest;
    /** Unstashing can pass messages through here within a turn. */
    private boolean isInTurn;

    ActorLife(Supplier<Routee<M>> latest) {
        super(Object.class);
        this.latest = latest;
        this.routee = latest.get();
    }

    /** The stage completes when the actor is ready, and fails if it ends before. */
    CompletionStage<Void> start(ReplicaContext context, ActorInbox requests) {
        inbox = requests;
        log = new ReplicaLog(context.replica().toString());
        // The public onFailure(Class, …) has one return type in Pekko 1.0, and another from 1.1.
        ActorRef<Object> spawned = context.spawn(
                Supervisor.<Object, Restart>apply(
                        Behaviors.intercept(() -> this, Behaviors.<Object>setup(each -> routee.behavior()
                                .<Object>unsafeCast())),
                        SupervisorStrategy.restart().withLoggingEnabled(false),
                        ClassTag.apply(Restart.class)),
                "handler");
        actor = spawned;
        var unused = setUp.thenRun(() -> routee.readyKey()
                .ifPresentOrElse(key -> awaitRegistration(context, key, spawned), () -> ready.complete(null)));
        return ready;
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
        context.system().systemActorOf(listener, "swell-readiness-" + LISTENERS.incrementAndGet(), Props.empty());
    }

    /** Has the actor call {@link ActorInbox#serve}, behind the messages in its mailbox. */
    void call() {
        if (!hasEnded()) {
            actor().tell(Call.INSTANCE);
        }
    }

    ActorRef<Object> actor() {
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

    boolean hasEnded() {
        return stopped.isDone();
    }

    /** Sends the stop message, and completes when the actor has ended. Without such a message, the actor ends with its replica. */
    CompletionStage<Void> stop() {
        isStopping = true;
        if (actor == null || routee.stopMessage().isEmpty() || ready.isCompletedExceptionally() || stopped.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        actor.tell(routee.stopMessage().get());
        return stopped;
    }

    @Override
    public Behavior<Object> aroundStart(TypedActorContext<Object> own, PreStartTarget<Object> target) {
        context = own;
        hasHadRequest = false;
        try {
            Behavior<Object> first = target.start(own);
            if (!Behavior.isAlive(first)) {
                hasStopped();
                return first;
            }
            current = supervision.watch(first);
            stashes.reset();
            noteRestart();
            return Behaviors.ignore();
        } catch (Throwable e) {
            ready.completeExceptionally(e);
            stopped.complete(null);
            throw e;
        }
    }

    /** A supervisor with a back-off also swallows the exception of a setup. */
    private void noteRestart() {
        boolean isRestarting = supervision.isRestarting();
        requireNonNull(inbox).setRestarting(isRestarting);
        if (!isRestarting && !setUp.isDone()) {
            setUp.complete(null);
        }
    }

    @Override
    public Behavior<Object> aroundReceive(TypedActorContext<Object> own, Object message, ReceiveTarget<Object> unused) {
        if (message != Call.INSTANCE) {
            turn(message, Source.MAILBOX);
            return conclude();
        }
        if (!routee.equals(latest.get()) && !isStopping) {
            throw renewal();
        }
        try {
            noteRestart();
            requireNonNull(inbox).serve();
        } catch (Exception ofTracer) {
            unhandled = ofTracer;
        }
        return conclude();
    }

    /** Its owner has registered it again, and may have closed the old arguments. The waiting requests go to the new actor. */
    private Restart renewal() {
        routee = latest.get();
        Throwable cause = new IllegalStateException("it was registered again, and has started anew");
        requireNonNull(inbox).hasThrown(cause, true);
        call();
        return new Restart(cause);
    }

    @Override
    public Behavior<Object> aroundSignal(TypedActorContext<Object> own, Signal signal, SignalTarget<Object> unused) {
        if (!(signal instanceof PreRestart || signal instanceof PostStop)) {
            turn(signal, Source.SIGNAL);
            return conclude();
        }
        try {
            // An actor without a supervisor expects no restart, and closes what it has opened at PostStop.
            return Behavior.interpretSignal(current, own, PostStop.instance());
        } catch (Throwable e) {
            throw unchecked(e);
        } finally {
            current = Behaviors.empty();
            if (signal instanceof PostStop) {
                hasStopped();
            }
        }
    }

    /** False once the actor has stopped, or must be set up again. */
    boolean takesMessages() {
        return unhandled == null && Behavior.isAlive(result);
    }

    /** Gives the actor a request's message. Returns what it has thrown, also if a supervisor has handled that. */
    @Nullable
    Throwable receive(Object message, @Nullable InterceptedRequest scopes) {
        hasHadRequest = true;
        Throwable earlier = supervision.takeFailure(); // a classic actor also has messages that do not pass here
        if (earlier != null) {
            requireNonNull(inbox).hasThrown(earlier, false);
        }
        try {
            return scopes == null
                    ? turn(message, Source.REQUEST)
                    : scopes.<@Nullable Throwable>inScopes(() -> turn(message, Source.REQUEST));
        } catch (Throwable ofScope) {
            return ofScope;
        }
    }

    /** @param wasOpen whether its caller learns of that */
    void requestHasFailed(boolean wasOpen) {
        isReported = wasOpen;
    }

    /** Whether the latest request's message has gone into a stash. */
    boolean hasStashed() {
        return stashes.hasStashed();
    }

    private @Nullable Throwable turn(Object message, Source source) {
        boolean isNested = isInTurn;
        isInTurn = true;
        Throwable thrown = interpret(message, source == Source.SIGNAL);
        isInTurn = isNested;
        if (!isNested) {
            lookAtStashes(source == Source.REQUEST, thrown);
        }
        return thrown;
    }

    private void lookAtStashes(boolean wasRequest, @Nullable Throwable thrown) {
        ActorInbox requests = requireNonNull(inbox);
        if (!requests.hasWindow()) {
            return;
        }
        if (thrown != null || supervision.isRestarting()) {
            stashes.reset();
        }
        int left = stashes.look(unhandled == null ? current : Behaviors.empty(), requireNonNull(context), wasRequest);
        if (left > 0) {
            requests.leftStash(left, thrown);
        }
    }

    private @Nullable Throwable interpret(Object message, boolean isSignal) {
        TypedActorContext<Object> own = requireNonNull(context);
        isReported = false;
        try {
            Behavior<Object> next = isSignal
                    ? Behavior.interpretSignal(current, own, (Signal) message)
                    : Behavior.interpretMessage(current, own, message);
            become(Behavior.start(unlessFailed(next), own), message);
        } catch (Throwable e) {
            unhandled = causeOf(e);
        }
        Throwable handled = supervision.takeFailure();
        if (unhandled != null || handled == null) {
            return unhandled;
        }
        requireNonNull(inbox).hasThrown(causeOf(handled), false);
        return causeOf(handled);
    }

    private void become(Behavior<Object> next, Object message) {
        if (!Behavior.isAlive(next)) {
            result = next;
            return;
        }
        if (!Behavior.isUnhandled(next)) {
            current = next == Behaviors.same() || next == current || containsThis(next)
                    ? current
                    : supervision.watch(next);
        } else if (message instanceof Signal) {
            result = next;
        } else {
            akka.actor.ActorContext classic =
                    Adapter.toClassic(requireNonNull(context).asJava());
            classic.system().eventStream().publish(new UnhandledMessage(message, classic.sender(), classic.self()));
        }
        noteRestart();
    }

    /** Unstashing into the same behavior passes the messages through this interceptor again, and returns the actor's whole stack. */
    private boolean containsThis(Behavior<?> behavior) {
        return behavior instanceof InterceptorImpl<?, ?> layer
                && (equals(layer.interceptor()) || containsThis(layer.nestedBehavior()));
    }

    private Behavior<Object> conclude() {
        Behavior<Object> next = result;
        Throwable failure = unhandled;
        result = Behaviors.same();
        unhandled = null;
        if (failure != null) {
            throw failed(failure);
        }
        return next;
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

    private RuntimeException failed(Throwable cause) {
        boolean mayBeOfRequest = isReported || (hasHadRequest && hasEverAnswered);
        if (!mayBeOfRequest || isStopping) {
            ready.completeExceptionally(cause);
            return unchecked(cause);
        }
        if (!isReported) {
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
