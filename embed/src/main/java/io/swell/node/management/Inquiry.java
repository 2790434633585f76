package io.swell.node.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ControllerCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends a read-only query to the controller. A question is lost while no controller runs or it fails over, so it is repeated every
 * second until the time is over.
 */
final class Inquiry {

    private static final Duration REPEAT_AFTER = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final ActorRef<ControllerCommand> controller;
    private final Duration timeout;
    private final long deadlineNanos;

    /** A question whose timeout begins now. */
    Inquiry(ActorSystem<?> system, ActorRef<ControllerCommand> controller, Duration timeout) {
        this.system = system;
        this.controller = controller;
        this.timeout = timeout;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    /** Fails with a {@link TimeoutException} if there is no answer within the time, and at once if this node has stopped. */
    <T> CompletionStage<T> ask(Function<ActorRef<T>, ControllerCommand> question) {
        if (system.getWhenTerminated().toCompletableFuture().isDone()) {
            return CompletableFuture.failedFuture(new TimeoutException("this node has stopped"));
        }
        long askedNanos = System.nanoTime();
        Duration left = Duration.ofNanos(deadlineNanos - askedNanos);
        if (left.isNegative() || left.isZero()) {
            return CompletableFuture.failedFuture(noAnswerWithin(timeout, system));
        }
        Duration wait = left.compareTo(REPEAT_AFTER) < 0 ? left : REPEAT_AFTER;
        return AskPattern.ask(controller, question, wait, system.scheduler())
                .exceptionallyCompose(failure -> isTimeout(failure)
                        ? at(askedNanos + wait.toNanos()).thenCompose(now -> ask(question))
                        : CompletableFuture.failedFuture(failure));
    }

    /**
     * Completes at this time. It does not use the system's scheduler, so that a question also fails on a node that
     * shuts down.
     */
    private static CompletionStage<Void> at(long nanos) {
        long delay = Math.max(0, nanos - System.nanoTime());
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS));
    }

    static TimeoutException noAnswerWithin(Duration timeout, ActorSystem<?> system) {
        return new TimeoutException(ControllerAbsence.get(system)
                .inWords()
                .orElse("the controller did not answer within " + DurationText.of(timeout)));
    }

    static boolean isTimeout(Throwable failure) {
        return failure instanceof TimeoutException
                || (failure instanceof CompletionException && failure.getCause() instanceof TimeoutException);
    }
}
