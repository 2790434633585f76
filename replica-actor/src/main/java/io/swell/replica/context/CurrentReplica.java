package io.swell.replica.context;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tells which replica's user code a thread runs, so that resources opened by it can be closed with the replica. It
 * covers constructors and factories, a handler's methods until they return, and the actors it spawns.
 */
public final class CurrentReplica {

    private static final ThreadLocal<@Nullable ActorRef<?>> CURRENT = new ThreadLocal<>();

    private CurrentReplica() {}

    /** The replica's actor, which ends when the handler has stopped; empty outside of user code. */
    public static Optional<ActorRef<?>> actor() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Runs tasks as user code of a replica. */
    public static Executor executor(ActorRef<?> replica, Executor threads) {
        return task -> threads.execute(() -> {
            CURRENT.set(replica);
            try {
                task.run();
            } finally {
                CURRENT.set(null);
            }
        });
    }

    public static <T extends @Nullable Object> T call(ActorRef<?> replica, Callable<T> userCode) throws Exception {
        ActorRef<?> before = CURRENT.get();
        CURRENT.set(replica);
        try {
            return userCode.call();
        } finally {
            CURRENT.set(before); // remove() would allocate a new entry for each request
        }
    }
}
