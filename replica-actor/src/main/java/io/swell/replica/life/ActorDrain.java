package io.swell.replica.life;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.inspection.ActorTree;
import io.swell.replica.inspection.TimerWait;
import io.swell.replica.life.ReplicaActor.Order;
import io.swell.replica.serving.GuardedHandler;
import io.swell.replica.turns.ActorLife;
import io.swell.shared.protocol.ReplicaCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The last part of a drain: once the requests have ended, it waits until the replica's actor is finished. An actor with a stop message
 * gets that, and is finished at its end. Any other is finished when it and its descendants are idle, have stashed nothing, and have had
 * their {@linkplain TimerWait timers}. Akka announces none of this, so they are polled. The replica's thread only.
 */
final class ActorDrain {

    private enum Signal implements ReplicaCommand.Local, DeadLetterSuppression {
        LOOK,
        TIME_IS_OVER
    }

    /** A timer or a stashed message may start a future, which cannot be seen. So the actor stays so long after the last one. */
    private static final Duration FOR_FUTURES = Duration.ofSeconds(10);

    private static final long SHORTEST_PAUSE_NANOS = 1_000_000;
    private static final long LONGEST_PAUSE_NANOS = 500_000_000;

    /** A pause is this many times shorter than the wait so far. */
    private static final int PAUSES_IN_WAIT = 8;

    private final ActorRef<ReplicaCommand> self;
    private final TimerScheduler<ReplicaCommand> timers;
    private final Duration timeout;
    private final long forFuturesNanos;
    private final GuardedHandler handler;
    private final ReplicaLog log;

    /** Null unless the handler has an actor, and has started. */
    private @Nullable ActorLife<?> actor;

    /** Null until the requests have ended. */
    private @Nullable CompletableFuture<Void> leftGroups;

    private @Nullable TimerWait timerWait;
    private long beganNanos;
    private long quietAtNanos;
    private boolean hasDeadline;
    private boolean isCutShort;
    private boolean isLookPlanned;

    /** Whether a timer or a stash kept the actor at the latest look. */
    private boolean hasKept;

    private String awaited = "";

    ActorDrain(
            ActorRef<ReplicaCommand> self,
            TimerScheduler<ReplicaCommand> timers,
            Duration timeout,
            GuardedHandler handler,
            ReplicaLog log) {
        this.self = self;
        this.timers = timers;
        this.timeout = timeout;
        this.forFuturesNanos =
                Collections.min(List.of(FOR_FUTURES, timeout.dividedBy(2))).toNanos();
        this.handler = handler;
        this.log = log;
    }

    void follow(ActorLife<?> started) {
        actor = started;
    }

    /** False if the message is not meant for it. */
    boolean receive(ReplicaCommand message) {
        switch (message) {
            case Signal.LOOK -> isLookPlanned = false;
            case Signal.TIME_IS_OVER -> timeIsOver();
            case Order.LIMIT_WAIT_FOR_ACTOR -> limit();
            case Order.END_WAIT_FOR_ACTOR -> isCutShort = true;
            default -> {
                return false;
            }
        }
        return true;
    }

    /** The wait takes at most {@code graceful-shutdown-timeout}. */
    void limit() {
        if (!hasDeadline && leftGroups != null) {
            timers.startSingleTimer(Signal.TIME_IS_OVER, timeout);
        }
        hasDeadline = true;
    }

    void timeIsOver() {
        if (!isCutShort && !awaited.isEmpty()) {
            log.actorIsUnfinished(awaited, timeout);
        }
        isCutShort = true;
    }

    /** A late message may fill a buffer whose timer has fired already. */
    void messageArrives() {
        timerWait = null;
    }

    boolean takesMessages() {
        return actor == null || !actor.isStopping();
    }

    /** Whether this is the actor, and its requests have ended. Its own stop is then no failure. */
    boolean awaitsEndOf(ActorRef<?> ended) {
        return actor != null && leftGroups != null && actor.actor().equals(ended);
    }

    /** Why the actor was not finished at the latest look, in words; empty if it was. */
    String awaited() {
        return awaited;
    }

    /** To be called while the replica has no request. If false, the replica gets a message when it should ask again. */
    boolean isOver() {
        if (actor == null || isCutShort) {
            return true;
        }
        if (hasDeadline && actor.hasStopMessage()) {
            return true; // ReplicaEnd sends it, and gives the actor the whole timeout
        }
        long nowNanos = System.nanoTime();
        if (leftGroups == null) {
            leftGroups = handler.leaveGroups().toCompletableFuture();
            beganNanos = nowNanos;
            quietAtNanos = nowNanos;
            if (hasDeadline) {
                timers.startSingleTimer(Signal.TIME_IS_OVER, timeout);
            }
        }
        awaited = leftGroups.isDone() ? unfinished(actor, nowNanos) : "group routers may still send to it";
        if (awaited.isEmpty()) {
            timers.cancel(Signal.TIME_IS_OVER);
        } else if (!isLookPlanned) {
            isLookPlanned = true;
            long pauseNanos =
                    Math.clamp((nowNanos - beganNanos) / PAUSES_IN_WAIT, SHORTEST_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
            // A tick of Akka's scheduler may be far longer than the first pauses.
            CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> self.tell(Signal.LOOK));
        }
        return awaited.isEmpty();
    }

    private String unfinished(ActorLife<?> life, long nowNanos) {
        if (life.hasStopMessage()) {
            life.stop();
            return life.hasEnded() ? "" : "it has not ended after its stop message";
        }
        akka.actor.ActorRef root = Adapter.toClassic(life.actor());
        ActorTree tree = ActorTree.of(root);
        if (tree.cells().isEmpty() && !tree.isStarting()) {
            return "";
        }
        // A message may pass from an actor that comes later in the tree to an earlier one, so it is checked twice.
        Optional<ActorTree.State> state =
                tree.isIdle() ? tree.state().filter(_ -> ActorTree.of(root).isIdle()) : Optional.empty();
        if (state.isEmpty()) {
            return "it or one of its children is busy";
        }
        if (timerWait == null) {
            timerWait = new TimerWait(life.routine());
        }
        String kept = timerWait
                .look(state.get().timers(), nowNanos)
                .map(timer -> timer.words() + " has not fired")
                .orElse(state.get().hasStashed() ? "it has stashed messages" : "");
        if (!kept.isEmpty() || hasKept) {
            quietAtNanos = nowNanos + forFuturesNanos;
        }
        hasKept = !kept.isEmpty();
        return hasKept || nowNanos - quietAtNanos >= 0
                ? kept
                : "its last timer or stashed message may have started further work";
    }
}
