package io.swell.node;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.controller.LocalController;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the code that reports a server's load and publishes Swell's number once, before requests come. A first run loads classes, which
 * can take a minute on a thread that shares half a CPU with the 200 threads of an overloaded server.
 */
@InternalApi
public final class FirstRuns implements Extension {

    private static final ExtensionId<FirstRuns> ID = new ExtensionId<>() {
        @Override
        public FirstRuns createExtension(ActorSystem<?> system) {
            return new FirstRuns(system);
        }
    };

    /** A new controller has then learned its hosts, decided and begun the verdict. */
    private static final long FIRST_TURNS_SECONDS = 3;

    private final ActorSystem<?> system;
    private final List<Supplier<CompletionStage<?>>> steps = new CopyOnWriteArrayList<>();

    private FirstRuns(ActorSystem<?> system) {
        this.system = system;
    }

    public static FirstRuns get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Adds a step that needs a controller. It must neither block nor change anything. */
    void add(Supplier<CompletionStage<?>> step) {
        steps.add(step);
    }

    /** Fails if no controller answers within that time, or if a step fails. */
    public CompletionStage<?> run(Duration forJoining) {
        return ControllerAbsence.get(system)
                .firstAnswer()
                .toCompletableFuture()
                .orTimeout(forJoining.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(joined -> new CompletableFuture<Void>()
                        .completeOnTimeout(
                                null,
                                LocalController.get(system).running().isPresent() ? FIRST_TURNS_SECONDS : 0,
                                TimeUnit.SECONDS))
                .thenComposeAsync(
                        waited -> CompletableFuture.allOf(steps.stream()
                                .map(step -> step.get().toCompletableFuture())
                                .toArray(CompletableFuture[]::new)),
                        DefaultThreads.context(system));
    }
}
