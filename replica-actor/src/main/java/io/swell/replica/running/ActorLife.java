package io.swell.replica.running;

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
import akka.actor.typed.internal.UnstashException;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.replica.ReplicaContext;
import io.swell.replica.Routee;
import io.swell.shared.trace.CallOrigin;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts, restarts and stops the user's actor. It surrounds that actor's behavior, including its own supervisors, and so sees only the
 * exceptions that would have stopped it.
 *
 * <p>A request may be at fault for those, so the actor is restarted and its replica stays. An actor that fails by itself ends its replica,
 * and the controller delays the next start.
 *
 * @param <M> class of the actor's messages
 */
final class ActorLife<M> extends BehaviorInterceptor<Object, M> {

    /** The envelope of a request's message. */
    interface Turn<M> {

        /** The actor's {@code receive} is about to get the message, which this returns. */
        M begins();

        /** Of the calls that the actor makes meanwhile; null outside of a replica. */
        @Nullable
        CallOrigin origin();

        /** The {@code receive} has returned or thrown. Returns whether the request was still open, so that its caller learns of a failure. */
        boolean ends(@Nullable Throwable failure);
    }

    /** The only exception that Swell's own supervisor handles. */
    private static final class Restart extends RuntimeException {
        private static final long serialVersionUID = 1;

        Restart(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    private static final AtomicLong LISTENERS = new AtomicLong();

    private final Routee<M> routee;
    private final Consumer<Throwable> restarts;
    private final CompletableFuture<Void> setUp = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private @Nullable ActorRef<Object> actor;
    private @Nullable ReplicaLog log;
    private volatile boolean isStopping;
    private volatile boolean hasEverAnswered;

    /** The actor's thread only: whether a request has had its turn since the latest setup. */
    private boolean hasHadRequest;

    /** @param restarts runs on the actor's thread, before each restart */
    ActorLife(Routee<M> routee, Consumer<Throwable> restarts) {
        super(Object.class);
        this.routee = routee;
        this.restarts = restarts;
    }

    /** The stage completes when the actor is ready, and fails if it ends before. */
    CompletionStage<Void> start(ReplicaContext context) {
        log = new ReplicaLog(context.replica().toString());
        ActorRef<Object> spawned = context.spawn(
                Behaviors.supervise(Behaviors.intercept(() -> this, routee.behavior()))
                        .onFailure(Restart.class, SupervisorStrategy.restart().withLoggingEnabled(false)),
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

    /** Takes its own messages, and {@link Turn}s. */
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
    public Behavior<M> aroundStart(TypedActorContext<Object> context, PreStartTarget<M> target) {
        hasHadRequest = false;
        try {
            Behavior<M> first = target.start(context);
            if (!Behavior.isAlive(first)) {
                hasStopped();
            }
            return noteSetup(first);
        } catch (Throwable e) {
            ready.completeExceptionally(e);
            stopped.complete(null);
            throw e;
        }
    }

    /** A supervisor with a back-off swallows the exception of a setup. Its actor is empty until a later setup has returned. */
    private Behavior<M> noteSetup(Behavior<M> next) {
        if (!setUp.isDone() && next != Behaviors.<M>same() && !Behavior.isUnhandled(next) && Behavior.isAlive(next)) {
            boolean isEmpty = Behavior.existsInStack(next, inner -> inner != next && inner == Behaviors.<M>empty());
            if (!isEmpty) {
                setUp.complete(null);
            }
        }
        return next;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Behavior<M> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<M> target) {
        if (!(message instanceof Turn<?> turn)) {
            try {
                return unlessFailed(target.apply(context, (M) message));
            } catch (Throwable e) {
                throw failed(causeOf(e), false);
            }
        }
        hasHadRequest = true;
        Behavior<M> next;
        try {
            M own = (M) turn.begins();
            CallOrigin origin = turn.origin();
            next = unlessFailed(
                    origin == null ? target.apply(context, own) : origin.asOriginOf(() -> target.apply(context, own)));
        } catch (Throwable e) {
            throw failed(causeOf(e), turn.ends(causeOf(e)));
        }
        turn.ends(null);
        return next;
    }

    @Override
    public Behavior<M> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<M> target) {
        if (signal instanceof PreRestart) {
            // An actor without a supervisor expects no restart, and closes what it has opened at PostStop.
            return target.apply(context, PostStop.instance());
        }
        try {
            return noteSetup(unlessFailed(target.apply(context, signal)));
        } catch (Throwable e) {
            throw signal instanceof PostStop ? unchecked(e) : failed(causeOf(e), false);
        } finally {
            if (signal instanceof PostStop) {
                hasStopped();
            }
        }
    }

    private void hasStopped() {
        ready.completeExceptionally(new IllegalStateException("the actor stopped before it was ready"));
        stopped.complete(null);
    }

    /** A supervisor that stops its actor returns the exception instead of throwing it. */
    private Behavior<M> unlessFailed(Behavior<M> next) throws Throwable {
        if ((Object) next instanceof BehaviorImpl.FailedBehavior failed) {
            throw failed.cause();
        }
        return next;
    }

    private static Throwable causeOf(Throwable thrown) {
        return thrown instanceof UnstashException<?> unstashing ? unstashing.cause() : thrown;
    }

    /** @param isReported whether a request has failed with it, which logs it */
    private RuntimeException failed(Throwable cause, boolean isReported) {
        boolean mayBeOfRequest = isReported || (hasHadRequest && hasEverAnswered);
        if (!mayBeOfRequest || isStopping) {
            ready.completeExceptionally(cause);
            return unchecked(cause);
        }
        if (!isReported) {
            Objects.requireNonNull(log).actorRestarted(cause);
        }
        restarts.accept(cause);
        return new Restart(cause);
    }

    /** Akka would end the process for an error. */
    private static RuntimeException unchecked(Throwable cause) {
        return cause instanceof RuntimeException exception ? exception : new IllegalStateException(cause);
    }
}
