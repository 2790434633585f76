package io.swell.replica.turns;

import static java.util.Objects.requireNonNull;

import akka.actor.Actor;
import akka.actor.ActorRef;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.Envelope;
import akka.pattern.BackoffSupervisor;
import akka.pattern.HandleBackoff;
import io.swell.replica.inspection.ActorProbe;
import io.swell.replica.inspection.ChildMarkers;
import io.swell.replica.inspection.LoggedFailures;
import io.swell.replica.inspection.Stashes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;

/**
 * Gives a classic actor its turns, on its own thread. A turn outlasts the actor's {@code receive} in three cases, without a thread waiting
 * for it:
 *
 * <ul>
 *   <li>The actor has thrown. Only its parent learns the cause.
 *   <li>It has unstashed messages, or sent itself some. They come first.
 *   <li>It is a supervisor, such as a {@link BackoffSupervisor}, and has passed the message to its only child, the <i>worker</i>.
 * </ul>
 *
 * <p>If the actor cannot have a {@link TurnQueue}, its parent has one, and the actor is the worker.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ClassicTurns implements TurnTaker, TurnQueue.Owner {

    /** Nothing announces that a message has left the stash of a worker. */
    private static final Duration STASH_PAUSE = Duration.ofMillis(10);

    private final ActorLife<?> life;
    private final ActorInbox inbox;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile @Nullable TurnQueue queue;
    private volatile @Nullable ActorRef actor;
    private volatile boolean isRetired;

    /** The latest question to the worker, until its answer is taken. */
    private volatile @Nullable ActorProbe probe;

    // The thread of the queue's actor only.
    private boolean hasLooked;
    private boolean isForwarded;
    private boolean supervises;
    private @Nullable ActorProbe startOfWorker;
    private boolean isUp;
    private boolean hasRequest;
    private boolean awaitsOwnMessages;
    private @Nullable Object latest;
    private @Nullable Vector<Envelope> stashOfWorker;
    private int stashed;
    private boolean hasStashed;

    ClassicTurns(ActorLife<?> life, ActorInbox inbox) {
        this.life = life;
        this.inbox = inbox;
    }

    @Override
    public void attach(TurnQueue its) {
        queue = its;
        life.isPlaced(its);
    }

    /** For a parent that has the queue, from its constructor. */
    void forwardTo(ActorRef child) {
        actor = child;
    }

    /** From the thread of a supervisor, before the actor goes on. */
    void hasThrown(Throwable cause) {
        failure.set(cause);
    }

    /** Before the actor's start, it has no effect; it serves then anyway. */
    void call() {
        TurnQueue its = queue;
        if (its != null && actor != null) {
            its.call();
        }
    }

    /** Whether it has left the requests to an actor with newer props. */
    boolean isRetired() {
        return isRetired;
    }

    /** Completes when the actor and its worker have had the messages that wait now. */
    CompletionStage<Void> catchUp() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        queue().catchUp().thenRun(() -> {
            ActorRef worker = worker();
            if (worker == null) {
                done.complete(null);
            } else {
                new ActorProbe(worker, () -> done.complete(null)).send();
            }
        });
        return done;
    }

    private TurnQueue queue() {
        return requireNonNull(queue);
    }

    @Override
    public Puller.@Nullable Loan loan() {
        return inbox.loan();
    }

    @Override
    public void look(boolean hadOwnMessage) {
        if (!hasLooked) {
            hasLooked = true;
            begin();
        }
        if (isRetired) {
            return;
        }
        if (hadOwnMessage) {
            inbox.hadOwnMessage();
        }
        if (hasRequest) {
            if (!isInTurn()) {
                queue().call();
            }
            return;
        }
        noteRestart();
        ActorProbe asked = probe;
        if (asked == null || asked.isOver()) {
            Throwable thrown = takeFailure(false);
            lookAtStash(false, thrown);
        }
        if (probe == null && sizeOf(stashOfWorker) > 0) {
            askLater();
        }
    }

    @SuppressWarnings("ReferenceEquality") // equals ignores the decider of a strategy
    private void begin() {
        isForwarded = actor != null;
        actor = isForwarded ? actor : queue().context().self();
        supervises = isForwarded
                || (queue().instance() instanceof Actor it
                        && it.supervisorStrategy() != SupervisorStrategy.defaultStrategy());
        if (supervises) {
            loggedFailures().listen(requireNonNull(actor), this::hasThrown);
        }
        queue().call();
    }

    private LoggedFailures loggedFailures() {
        return LoggedFailures.of(Adapter.toTyped(queue().context().system()));
    }

    /** Whether no message can be done without a worker. */
    private boolean needsWorker() {
        return isForwarded || queue().instance() instanceof HandleBackoff;
    }

    private @Nullable ActorRef worker() {
        if (!supervises) {
            return null;
        }
        scala.collection.immutable.Iterable<ActorRef> children =
                queue().context().children();
        return children.sizeCompare(1) == 0 ? children.headOption().getOrElse(() -> null) : null;
    }

    /** A back-off lasts until the next worker has started. */
    private void noteRestart() {
        boolean was = isUp;
        isUp = !needsWorker() || hasStarted(worker());
        if (isUp != was || !isUp) {
            life.setRestarting(!isUp);
        }
    }

    private boolean hasStarted(@Nullable ActorRef worker) {
        if (worker == null) {
            return false;
        }
        if (startOfWorker == null || !startOfWorker.actor.equals(worker)) {
            startOfWorker = new ActorProbe(worker, this::call).send();
        }
        return startOfWorker.isOver() && !ActorProbe.hasEnded(worker);
    }

    @SuppressWarnings("ReferenceEquality") // references with the same path are equal
    private void askLater() {
        ActorRef worker = worker();
        if (worker == null) {
            stashOfWorker = null;
            queue().call();
            return;
        }
        ActorProbe later = new ActorProbe(worker, this::call);
        probe = later;
        akka.actor.ActorContext context = queue().context();
        context.system()
                .scheduler()
                .scheduleOnce(
                        STASH_PAUSE,
                        () -> {
                            if (probe == later) {
                                later.send();
                            }
                        },
                        context.dispatcher());
    }

    @Override
    public void serve() throws Exception {
        awaitsOwnMessages = false;
        if (isRetired) {
            return;
        }
        if (!hasRequest && life.isOutdated()) {
            isRetired = true;
            if (stashed > 0) {
                inbox.leftStash(stashed, ActorLife.renewed());
            }
            life.renew();
        } else {
            inbox.serve(this);
        }
    }

    @Override
    public boolean takesMessages() {
        return queue().isOpen();
    }

    @Override
    public void receive(Object message) {
        takeFailure(false); // of one of its other messages
        ActorRef sender = message instanceof ClassicActor.Sent sent ? Adapter.toClassic(sent.sender()) : null;
        latest = message instanceof ClassicActor.Sent sent ? sent.message() : message;
        ActorRef worker = worker();
        // A busy child may have work of its own, for which this message must not wait.
        boolean isFollowed =
                worker != null && (needsWorker() || sizeOf(stashOfWorker) > 0 || ChildMarkers.isIdle(worker));
        hasRequest = true;
        if (isForwarded) {
            requireNonNull(actor).tell(latest, sender);
        } else {
            queue().invoke(latest, sender);
        }
        probe = isFollowed ? new ActorProbe(requireNonNull(worker), this::call).send() : null;
        awaitsOwnMessages = queue().hasMoreToDo();
        if (awaitsOwnMessages) {
            queue().call();
        }
    }

    @Override
    public boolean isInTurn() {
        ActorProbe asked = probe;
        return awaitsOwnMessages || (asked != null && !asked.isOver());
    }

    @Override
    public @Nullable Throwable endTurn() {
        hasRequest = false;
        Throwable thrown = takeFailure(true);
        noteRestart();
        lookAtStash(true, thrown);
        latest = null;
        return thrown;
    }

    /** Also takes the worker's answer. A worker that has ended with work has failed, even if its supervisor logs nothing. */
    private @Nullable Throwable takeFailure(boolean wasRequest) {
        Throwable thrown = failure.get() == null ? null : failure.getAndSet(null);
        ActorProbe asked = probe;
        if (asked != null && asked.isOver()) {
            boolean hadWork = wasRequest || stashed > 0;
            if (thrown == null
                    && hadWork
                    && queue().instance() instanceof HandleBackoff
                    && ActorProbe.hasEnded(asked.actor)) {
                thrown = new IllegalStateException("the actor has stopped below its BackoffSupervisor");
            }
            stashOfWorker = asked.stash();
            probe = null;
        }
        if (thrown != null) {
            inbox.hasThrown(thrown, false);
        }
        return thrown;
    }

    private void lookAtStash(boolean wasRequest, @Nullable Throwable thrown) {
        Vector<Envelope> stash = stashOfWorker == null ? Stashes.ofClassic(queue().instance()) : stashOfWorker;
        int before = stashed;
        stashed = sizeOf(stash);
        hasStashed = wasRequest && stash != null && stashed > 0 && stash.last().message() == latest;
        int left = before + (hasStashed ? 1 : 0) - stashed;
        if (left > 0) {
            inbox.leftStash(left, thrown);
        }
    }

    private static int sizeOf(@Nullable Vector<Envelope> stash) {
        return stash == null ? 0 : stash.length();
    }

    @Override
    public boolean hasStashed() {
        return hasStashed;
    }

    @Override
    public void actorHasEnded() {
        if (hasRequest) {
            inbox.endOpenTurn();
        }
        if (supervises) {
            loggedFailures().forget(requireNonNull(actor));
        }
    }
}
