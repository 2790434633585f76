package io.swell.replica.running;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.Routee;
import io.swell.replica.pace.ActorGauge;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.processors.CallWaits;
import io.swell.replica.processors.ChildActors;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallOrigin;
import io.swell.shared.transport.ReplyRef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The user's actor in one replica. It passes requests to the actor, and follows each through its turn to its end. {@link ActorLife} starts,
 * restarts and stops the actor.
 *
 * @param <M> class of the actor's messages
 */
public final class HostedActor<M> implements AskingHandler {

    /** Least time for which a reply is awaited after a restart. Replies that were piped to the actor survive it, and those in its state do not. */
    private static final long AFTER_RESTART_NANOS = Duration.ofSeconds(1).toNanos();

    private final ActorLife<M> life;
    /** The asks without a reply. */
    private final Map<RequestContext, Delivery<?>> unanswered = new ConcurrentHashMap<>();

    private ActorGauge gauge = new ActorGauge(new ActorPace());
    private @Nullable ChildActors children;
    private @Nullable ReplicaOrigin replica;
    private @Nullable ActorSystem<?> system;

    public HostedActor(Routee<M> routee) {
        this.life = new ActorLife<>(routee, this::restarts);
    }

    /** Spawns the actor. The stage completes when it is ready, and fails if it ends before. */
    public CompletionStage<Void> start(ReplicaContext context) {
        system = context.system();
        CompletionStage<Void> ready = life.start(context);
        if (context instanceof SpawningContext own) {
            children = new ChildActors(
                    life.actor(), own.gauge().borrowed(), own.gauge().pace()::childrenHaveWorked);
            gauge = own.gauge().hostActor(children);
            replica = own.origin();
            replica.hostActor();
        }
        return ready;
    }

    ActorRef<Object> ref() {
        return life.actor();
    }

    boolean hasEnded() {
        return life.hasEnded();
    }

    /** Delivers a message whose request is over when the actor's {@code receive} returns. The stage fails with what that throws. */
    public CompletionStage<Done> tell(M message, RequestContext request) {
        Delivery<Done> delivery = new Delivery<>(message, request, Done.done());
        delivery.send(life.actor());
        return delivery.end;
    }

    /**
     * Delivers a message whose request is over with its reply. The stage fails if the actor throws in its turn. It has no timeout: an actor
     * that is blocked still has the request then, so the replica decides when an ask ends.
     */
    public <R> CompletionStage<R> ask(Function<ActorRef<R>, M> message, RequestContext request) {
        ActorRef<Object> actor = life.actor();
        Delivery<R> delivery = new Delivery<>(null, request, null);
        unanswered.put(request, delivery);
        if (replica != null) {
            replica.askBegins(
                    request instanceof ActiveRequest active ? active.execute().chain() : CallChain.NONE);
        }
        try {
            ActorRef<R> replyTo = ReplyRef.completing(delivery.result, Objects.requireNonNull(system));
            delivery.message = Objects.requireNonNull(message.apply(replyTo), "the message is null");

        } catch (Throwable noMessage) {
            delivery.fail(noMessage);
            delivery.ended(null, noMessage);
            throw noMessage;
        }
        delivery.send(actor);
        return delivery.end;
    }

    @Override
    public void endAsk(RequestContext request) {
        Delivery<?> delivery = unanswered.get(request);
        if (delivery != null) {
            delivery.fail(new TimeoutException("the actor has not replied"));
        }
    }

    /** Ends what the actor has not answered, which a serialized {@code replyTo} would keep in memory for days. Completes when the actor may be stopped. */
    public CompletionStage<Void> stop() {
        unanswered.keySet().forEach(this::endAsk);
        return life.stop();
    }

    /** Fails the requests that the restart has lost, so that their callers need not wait for a timeout. */
    private void restarts(Throwable cause) {
        List<Delivery<?>> endangered =
                unanswered.values().stream().filter(each -> each.hasHadTurn).toList();
        if (!endangered.isEmpty()) {
            ActorSystem<?> own = Objects.requireNonNull(system);
            Throwable lost = new IllegalStateException("the actor failed while it had the request: " + cause);
            own.scheduler()
                    .scheduleOnce(
                            Duration.ofNanos(Math.max(AFTER_RESTART_NANOS, 2 * gauge.longestReplyNanos())),
                            () -> endangered.forEach(each -> each.fail(lost)),
                            own.executionContext());
        }
    }

    /** A request on its way through the actor. */
    private final class Delivery<R> implements ActorLife.Turn<M> {

        /** The first of a reply, a failure, and the end of a turn that needs no reply. */
        final CompletableFuture<R> result = new CompletableFuture<>();
        /** Follows the result, once that has been counted. */
        final CompletableFuture<R> end = new CompletableFuture<>();

        private final RequestContext request;
        private final @Nullable WorkContext work;
        private final @Nullable CallWaits waits;
        /** The result of a request that gets no reply. */
        private final @Nullable R afterTurn;

        private @Nullable M message;

        private volatile ActorGauge.@Nullable Visit visit;
        private volatile boolean hasHadTurn;
        private long turnEndedNanos;

        Delivery(@Nullable M message, RequestContext request, @Nullable R afterTurn) {
            this.message = message;
            this.request = request;
            this.work = request instanceof WorkContext own ? own : null;
            this.waits = work == null ? null : work.waits();
            this.afterTurn = afterTurn;
        }

        void send(ActorRef<Object> actor) {

            visit = gauge.deliver(System.nanoTime());
            if (work != null) {
                work.setAwaitsActor(true);
            }
            var unused = result.handle(this::ended);
            actor.tell(this);
        }

        @Override
        public M begins() {
            long nowNanos = System.nanoTime();
            Objects.requireNonNull(visit).turnBegins(nowNanos);
            if (waits != null) {
                waits.enter(nowNanos);
            }
            return Objects.requireNonNull(message);
        }

        @Override
        public @Nullable CallOrigin origin() {
            return work == null ? null : new TurnOrigin(work, end);
        }

        @Override
        public boolean ends(@Nullable Throwable failure) {
            long nowNanos = System.nanoTime();
            boolean wasOpen = !end.isDone();
            if (waits != null) {
                waits.leave(!wasOpen || afterTurn != null, nowNanos);
            }
            if (failure != null) {
                fail(failure);
            } else if (afterTurn != null) {
                result.complete(afterTurn);
            }
            Objects.requireNonNull(visit).turnEnds(nestedWaitNanos(), nowNanos);
            turnEndedNanos = nowNanos;
            hasHadTurn = true;
            if (children != null) {
                children.turnHasEnded();
            }
            if (work != null) {
                work.setAwaitsActor(false);
            }
            return wasOpen;
        }

        void fail(Throwable failure) {
            result.completeExceptionally(failure);
        }

        private long nestedWaitNanos() {
            return work == null ? 0 : work.nestedWaitNanos();
        }

        private boolean ended(@Nullable R reply, @Nullable Throwable failure) {
            long nowNanos = System.nanoTime();
            if (afterTurn == null && unanswered.remove(request, this) && replica != null) {
                replica.askEnds();
                if (waits != null && hasHadTurn) {
                    long nanos = Math.min(replica.waitSince(turnEndedNanos), nowNanos - turnEndedNanos);
                    waits.waitedForCall(nowNanos - nanos, nanos);
                }
            }
            if (failure == null) {
                life.hasAnswered();
            }
            ActorGauge.Visit its = visit;
            long waitedNanos = its == null ? 0 : its.ends(failure == null, nestedWaitNanos(), nowNanos);
            if (work != null && waitedNanos > 0) {
                work.waitedInActor(waitedNanos);
            }
            return failure == null ? end.complete(reply) : end.completeExceptionally(failure);
        }
    }
}
