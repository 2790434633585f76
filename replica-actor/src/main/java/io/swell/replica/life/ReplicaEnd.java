package io.swell.replica.life;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.serving.Answers;
import io.swell.replica.serving.GuardedHandler;
import io.swell.replica.serving.GuardedHandler.Outcome;
import io.swell.replica.serving.Work;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import java.time.Duration;

/** Shuts a {@link ReplicaActor} down within its timeout: waits until the start has finished, and then stops the handler. */
final class ReplicaEnd {

    private enum TimeIsOver implements ReplicaCommand.Local {
        INSTANCE
    }

    private record StopEnded(Outcome outcome) implements ReplicaCommand.Local {}

    private final ActorContext<ReplicaCommand> context;
    private final TimerScheduler<ReplicaCommand> timers;
    private final Duration timeout;
    private final GuardedHandler handler;
    private final Work work;
    private final Answers answers;
    private final ReplicaLog log;
    private boolean isLogged = true;

    ReplicaEnd(
            ActorContext<ReplicaCommand> context,
            TimerScheduler<ReplicaCommand> timers,
            Duration timeout,
            GuardedHandler handler,
            Work work,
            Answers answers,
            ReplicaLog log) {
        this.context = context;
        this.timers = timers;
        this.timeout = timeout;
        this.handler = handler;
        this.work = work;
        this.answers = answers;
        this.log = log;
    }

    /** For a replica that failed to start: starts may fail for days. */
    void leaveOutOfLog() {
        isLogged = false;
    }

    /** Aborts the work, and returns the actor's behavior until it ends. */
    Behavior<ReplicaCommand> begin(String why, boolean startPending) {
        timers.cancelAll();
        timers.startSingleTimer(TimeIsOver.INSTANCE, timeout);
        work.abort(why);
        if (!startPending) {
            stopHandler();
        }
        return BehaviorBuilder.<ReplicaCommand>create()
                .onMessage(Execute.class, this::refuse)
                .onMessage(Abandon.class, this::onAbandon)
                .onMessage(ReplicaActor.StartEnded.class, ended -> stopHandler())
                .onMessage(StopEnded.class, this::onStopEnded)
                .onMessageEquals(TimeIsOver.INSTANCE, this::onTimeout)
                .onMessage(ReplicaCommand.class, late -> Behaviors.same())
                .onSignal(PostStop.class, signal -> onPostStop())
                .onSignal(Terminated.class, signal -> Behaviors.same())
                .build();
    }

    /** Also called without an order, when the process ends or the actor fails. */
    Behavior<ReplicaCommand> onPostStop() {
        work.abort("ended");
        handler.stop().thenAccept(this::logFailedStop);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> refuse(Execute execute) {
        answers.refuse(execute, true, false);
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onAbandon(Abandon abandon) {
        if (!work.receive(abandon)) {
            answers.cannotBeCalled(abandon);
        }
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> stopHandler() {
        context.pipeToSelf(handler.stop(), (outcome, never) -> new StopEnded(outcome));
        return Behaviors.same();
    }

    private Behavior<ReplicaCommand> onStopEnded(StopEnded ended) {
        logFailedStop(ended.outcome());
        if (isLogged) {
            log.stopped();
        }
        return Behaviors.stopped();
    }

    private Behavior<ReplicaCommand> onTimeout() {
        log.stopOverran(timeout);
        return Behaviors.stopped();
    }

    private void logFailedStop(Outcome outcome) {
        Throwable failure = outcome.failure();
        if (failure != null) {
            log.stopFailed(failure);
        }
    }
}
