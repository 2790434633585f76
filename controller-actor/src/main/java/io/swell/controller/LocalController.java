package io.swell.controller;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.protocol.ControllerCommand;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives direct access to the controller if it runs in this process, for queries that other processes should not send, such as metrics. A
 * node that leaves also learns here when its controller has ended.
 */
public final class LocalController implements Extension {

    private static final ExtensionId<LocalController> ID = new ExtensionId<>() {
        @Override
        public LocalController createExtension(ActorSystem<?> system) {
            return new LocalController();
        }
    };

    private volatile Optional<ActorRef<ControllerCommand>> running = Optional.empty();
    private volatile CompletableFuture<Done> ended = CompletableFuture.completedFuture(Done.done());

    private final CompletableFuture<ActorRef<ControllerCommand>> first = new CompletableFuture<>();

    private LocalController() {}

    public static LocalController get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Empty while it runs elsewhere, or has not begun to decide. */
    public Optional<ActorRef<ControllerCommand>> running() {
        return running;
    }

    /** Completes when a controller first begins to decide here, on its thread. */
    public CompletionStage<ActorRef<ControllerCommand>> first() {
        return first.copy();
    }

    /** Completes when the controller that runs here has saved its state and ended; at once if none runs. */
    CompletionStage<Done> ended() {
        return ended;
    }

    void begins(ActorRef<ControllerCommand> controller) {
        if (ended.isDone()) {
            ended = new CompletableFuture<>();
        }
        running = Optional.of(controller);
        first.complete(controller);
    }

    void ends() {
        running = Optional.empty();
        ended.complete(Done.done());
    }
}
