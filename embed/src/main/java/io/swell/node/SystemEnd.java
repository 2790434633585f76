package io.swell.node;

import akka.actor.typed.ActorSystem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the end of an actor system in a way that is safe in a shutdown hook. Akka calls {@code System.exit} in a callback of the
 * termination, and that call waits for the hooks. Further callbacks never run, so {@code getWhenTerminated()} may never complete.
 */
public final class SystemEnd {

    private static final long POLL_MILLIS = 100;

    private SystemEnd() {}

    public static boolean hasCome(ActorSystem<?> system) {
        return system.classicSystem().whenTerminated().isCompleted();
    }

    /** Ends the system, and waits for that. */
    public static void terminate(ActorSystem<?> system) {
        system.terminate();
        awaitOr(system, system.getWhenTerminated());
    }

    /** Waits until the system has ended or the work is done, whichever comes first. */
    public static void awaitOr(ActorSystem<?> system, CompletionStage<?> work) {
        CompletableFuture<Boolean> done = work.toCompletableFuture().thenApply(result -> true);
        boolean isDone = false;
        while (!isDone && !hasCome(system)) {
            isDone = done.copy()
                    .completeOnTimeout(false, POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        if (!isDone) { // lets the callbacks run, if they can
            done.completeOnTimeout(false, POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .exceptionally(failure -> false)
                    .join();
        }
    }
}
