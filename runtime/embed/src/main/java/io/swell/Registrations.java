package io.swell;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import io.swell.node.ProcessParts;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.factory.HandlerFactories;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The handlers, workers and scale targets that the program has registered in code, also before Swell starts. Thread-safe. */
final class Registrations {

    /** Held during a start, since several actors may each register theirs at once. */
    final Object startLock = new Object();

    private final HandlerFactories handlers;
    private final List<Consumer<ActorSystem<?>>> inEachSystem = new ArrayList<>();
    private ActorSystem<?> latest;
    private volatile boolean awaitsStart;

    private Registrations(ActorSystem<?> system) {
        this.handlers = ProcessParts.handlersOf(system);
        this.latest = system;
    }

    static Registrations get(ActorSystem<?> system) {
        return LastingNode.get(system).keep(Registrations.class, () -> new Registrations(system));
    }

    HandlerFactories handlers() {
        return handlers;
    }

    /** For a node that runs. */
    void addActor(DeploymentId deployment, RegisteredActor<?> actor) {
        RequestHandlerFactory earlier = handlers.registered(deployment).orElse(null);
        if (earlier == null) {
            handlers.register(deployment, actor);
        } else if (!(earlier instanceof RegisteredActor<?> same && same.renew(actor))) {
            throw new IllegalArgumentException(
                    deployment
                            + " is registered already, with another type of messages or kind of handler: give this actor a deployment of its own");
        }
    }

    boolean isStopMessage(DeploymentId deployment, Object message) {
        return handlers.registered(deployment).orElse(null) instanceof RegisteredActor<?> actor
                && actor.isStopMessage(message);
    }

    /** Runs a registration that starts actors: now, and in each later actor system. */
    synchronized void inEachSystem(Consumer<ActorSystem<?>> registration) {
        if (CoordinatedShutdown.get(latest).getShutdownReason().isEmpty()) {
            registration.accept(latest);
        }
        inEachSystem.add(registration);
    }

    synchronized void repeatIn(ActorSystem<?> next) {
        latest = next;
        inEachSystem.forEach(registration -> registration.accept(next));
    }

    /** Whether the program has given handlers that only {@link NodeBuilder#start} registers. */
    boolean awaitsStart() {
        return awaitsStart;
    }

    void awaitStart(boolean isAwaited) {
        awaitsStart = isAwaited;
    }
}
