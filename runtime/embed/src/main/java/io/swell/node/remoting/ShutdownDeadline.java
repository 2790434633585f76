package io.swell.node.remoting;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorSystem;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Lets an actor system terminate although one of its connections does not close.
 *
 * <p>Artery waits for its streams without a limit, and a stream to a silent node may never complete (akka/akka-core#30326,
 * apache/pekko#3317). Closing Swell would then hang, and a removed node could not join again. So this class stops the actor that waits.
 * The system goes on to stop all other actors, which closes their sockets.
 */
public final class ShutdownDeadline {

    private ShutdownDeadline() {}

    /** The deadline is the timeout of the shutdown's last phase, by default 10 s. */
    public static void register(ActorSystem<?> system) {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        Duration limit = Duration.ofNanos(shutdown.timeout(CoordinatedShutdown.PhaseActorSystemTerminate())
                .toNanos());
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "swell-shutdown-deadline", () -> {
            // A program may run the shutdown and keep its actor system.
            if (system.classicSystem().settings().CoordinatedShutdownTerminateActorSystem()) {
                stopWaitingAfter(limit, system);
            }
            return CompletableFuture.completedFuture(Done.getInstance());
        });
    }

    private static void stopWaitingAfter(Duration limit, ActorSystem<?> system) {
        try {
            system.scheduler().scheduleOnce(limit, () -> stopWaiting(system), DefaultThreads.context(system));
        } catch (IllegalStateException schedulerHasStopped) {
            // The system has terminated already: a late task of the shutdown can outlive it.
        }
    }

    private static void stopWaiting(ActorSystem<?> system) {
        system.classicSystem()
                .actorSelection("/system/remoting-terminator")
                .tell(PoisonPill.getInstance(), ActorRef.noSender());
    }
}
