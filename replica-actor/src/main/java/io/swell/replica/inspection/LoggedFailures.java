package io.swell.replica.inspection;

import akka.actor.ActorRef;
import akka.actor.InternalActorRef;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.event.Logging;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.transport.ForwardingRef;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Learns of the exceptions that a program's classic supervisors handle. Their only trace is the event for the log, which is published at
 * any log level, and before the actor goes on. Thread-safe.
 */
@SuppressWarnings("serial") // never serialized by Java
public final class LoggedFailures extends ForwardingRef implements Extension {

    private static final ExtensionId<LoggedFailures> ID = new ExtensionId<>() {
        @Override
        public LoggedFailures createExtension(ActorSystem<?> system) {
            LoggedFailures failures = new LoggedFailures(system);
            system.classicSystem()
                    .eventStream()
                    .subscribe(failures, Logging.LogEvent.class); // a directive chooses its level
            return failures;
        }
    };

    private final InternalActorRef address;
    private final Map<String, Consumer<Throwable>> bySupervisor = new ConcurrentHashMap<>();

    private LoggedFailures(ActorSystem<?> system) {
        this.address = (InternalActorRef) Adapter.toClassic(
                system.systemActorOf(Behaviors.ignore(), "swell-logged-failures", DefaultThreads.props()));
    }

    public static LoggedFailures of(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** The listener gets the failures of that actor's children, on its thread. */
    public void listen(ActorRef supervisor, Consumer<Throwable> listener) {
        bySupervisor.put(supervisor.path() + "/", listener);
    }

    public void forget(ActorRef supervisor) {
        bySupervisor.remove(supervisor.path() + "/");
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        if (message instanceof Logging.LogEvent event
                && event.logClass() != null
                && SupervisorStrategy.class.isAssignableFrom(event.logClass())) {
            String child = event.logSource();
            Consumer<Throwable> listener = bySupervisor.get(child.substring(0, child.lastIndexOf('/') + 1));
            if (listener != null) {
                listener.accept(
                        event instanceof Logging.Error error
                                ? error.cause()
                                : new IllegalStateException(String.valueOf(event.message())));
            }
        }
    }

    @Override
    protected InternalActorRef target() {
        return address;
    }
}
