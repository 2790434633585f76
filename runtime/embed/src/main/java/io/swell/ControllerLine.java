package io.swell;

import akka.actor.typed.ActorRef;
import io.swell.node.management.ControllerClient;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.text.LogText;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the program's questions and orders to the controller, through whichever actor system the node has. Thread-safe. */
final class ControllerLine {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLine.class);

    private final LastingNode node;
    private final Supplier<ActorRef<ControllerCommand>> controller;
    private final Set<CompletableFuture<?>> unanswered = ConcurrentHashMap.newKeySet();

    ControllerLine(LastingNode node, Supplier<ActorRef<ControllerCommand>> controller) {
        this.node = node;
        this.controller = controller;
    }

    /** @param timeout for the answer, and before that for the next system if the node is between two */
    <T> CompletionStage<T> ask(Duration timeout, Function<ControllerClient, CompletionStage<T>> question) {
        return node.isPaused()
                ? node.resumed()
                        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .thenCompose(resumed -> askNow(timeout, question))
                : askNow(timeout, question);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private <T> CompletionStage<T> askNow(Duration timeout, Function<ControllerClient, CompletionStage<T>> question) {
        CompletableFuture<T> answer = question.apply(new ControllerClient(node.system(), controller.get(), timeout))
                .toCompletableFuture()
                .copy();
        unanswered.add(answer);
        return answer.whenComplete((result, failure) -> unanswered.remove(answer));
    }

    /** The results of the program's commands are plain numbers, so a warning goes to its log. */
    static void logWarning(String subject, String warning) {
        if (!warning.isEmpty()) {
            LOG.warn(
                    "A command of this program is not saved. Repeat it once the cause is gone. subject={} why={}",
                    LogText.quoted(subject),
                    LogText.quoted(warning));
        }
    }

    /** The timers of a system end with it, so its questions would never time out. */
    void systemEnded() {
        for (CompletableFuture<?> answer : unanswered) {
            var _ = CompletableFuture.runAsync(() -> answer.completeExceptionally(
                    new TimeoutException("this node left the cluster before the controller answered")));
        }
    }
}
