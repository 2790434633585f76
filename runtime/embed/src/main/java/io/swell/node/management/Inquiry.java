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
 * second until the time is over. The answer to an earlier one still counts, or a slow controller would never be heard.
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
        CompletableFuture<T> answer = new CompletableFuture<>();
        repeat(question, answer);
        return answer;
    }

    private <T> void repeat(Function<ActorRef<T>, ControllerCommand> question, CompletableFuture<T> answer) {
        long askedNanos = System.nanoTime();
        long leftNanos = deadlineNanos - askedNanos;
        if (system.getWhenTerminated().toCompletableFuture().isDone()) {
            answer.completeExceptionally(new TimeoutException("this node has stopped"));
        } else if (leftNanos <= 0) {
            answer.completeExceptionally(noAnswerWithin(timeout, system));
        } else if (!answer.isDone()) {
            AskPattern.ask(controller, question, Duration.ofNanos(leftNanos), system.scheduler())
                    .whenComplete((value, failure) -> {
                        if (failure == null) {
                            answer.complete(value);
                        } else if (!isTimeout(failure)) {
                            answer.completeExceptionally(failure);
                        }
                    });
            at(askedNanos + Math.min(leftNanos, REPEAT_AFTER.toNanos()))
                    .thenRun(() -> repeat(question, answer))
                    .exceptionally(failure -> {
                        answer.completeExceptionally(failure);
                        return null;
                    });
        }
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
