package io.swell.spring.beans;

import io.swell.replica.ReplicaContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.Scope;

/** The scope of a replica's instance. Through it Spring hands over the same callback for destruction that a singleton would get. */
public final class ReplicaScope implements Scope {

    static final String NAME = "swellReplica";

    private record Creation(ReplicaContext replica, List<Runnable> destruction) {}

    private static final ThreadLocal<Creation> CREATION = new ThreadLocal<>();

    /** Runs the creation of an instance, and adds what destroys it to the list. */
    static <T> T within(ReplicaContext replica, List<Runnable> destruction, Supplier<T> creation) {
        CREATION.set(new Creation(replica, destruction));
        try {
            return creation.get();
        } finally {
            CREATION.remove();
        }
    }

    /** The replica whose instance this thread creates. */
    public static Optional<ReplicaContext> currentReplica() {
        return Optional.ofNullable(CREATION.get()).map(Creation::replica);
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {
        CREATION.get().destruction().add(callback);
    }

    @Override
    public Object get(String name, ObjectFactory<?> factory) {
        throw new IllegalStateException("only Swell creates the instances of " + name);
    }

    @Override
    public @Nullable Object remove(String name) {
        return null;
    }

    @Override
    public @Nullable Object resolveContextualObject(String key) {
        return null;
    }

    @Override
    public @Nullable String getConversationId() {
        return null;
    }
}
