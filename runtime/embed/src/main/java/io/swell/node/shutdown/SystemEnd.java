package io.swell.node.shutdown;

import akka.actor.typed.ActorSystem;
import io.swell.shared.lasting.LastingNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the end of an actor system in a way that is safe in a shutdown hook. Akka calls {@code System.exit} in a callback of the
 * termination, and that call waits for the hooks. Further callbacks never run, so {@code getWhenTerminated()} may never complete.
 */
public final class SystemEnd {

    private static final long POLL_MILLIS = 100;

    /** Enough to tell the others that the node leaves. They remove it anyway once Kubernetes deletes its pod. */
    private static final long QUICK_MILLIS = 1_000;

    private SystemEnd() {}

    public static boolean hasCome(ActorSystem<?> system) {
        return system.classicSystem().whenTerminated().isCompleted();
    }

    /** Ends the system, and waits for that. */
    public static void terminate(ActorSystem<?> system) {
        system.terminate();
        awaitOr(system, system.getWhenTerminated());
    }

    /** Ends the node's system, or its next one while it rejoins, and waits only briefly: leaving takes long while a member is away. */
    public static void terminateQuickly(LastingNode node) {
        node.resumed()
                .thenRun(() -> node.system().terminate())
                .thenCompose(begun -> node.ended())
                .completeOnTimeout(null, QUICK_MILLIS, TimeUnit.MILLISECONDS)
                .join();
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
