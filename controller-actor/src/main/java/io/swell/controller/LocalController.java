package io.swell.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.protocol.ControllerCommand;
import java.util.Optional;

/** Gives direct access to the controller if it runs in this process, for queries that other processes should not send, such as metrics. */
public final class LocalController implements Extension {

    private static final ExtensionId<LocalController> ID = new ExtensionId<>() {
        @Override
        public LocalController createExtension(ActorSystem<?> system) {
            return new LocalController();
        }
    };

    private volatile Optional<ActorRef<ControllerCommand>> running = Optional.empty();

    private LocalController() {}

    public static LocalController get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Empty while it runs elsewhere, or has not begun to decide. */
    public Optional<ActorRef<ControllerCommand>> running() {
        return running;
    }

    void begins(ActorRef<ControllerCommand> controller) {
        running = Optional.of(controller);
    }

    void ends() {
        running = Optional.empty();
    }
}
