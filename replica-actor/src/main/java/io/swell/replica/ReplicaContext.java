package io.swell.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.id.ReplicaId;
import java.util.concurrent.Executor;

/** Gives user code its replica's settings, executor and metrics. */
public interface ReplicaContext {

    ReplicaId replica();

    /** The deployment's {@code handler-config}; empty if it has none. It changes after a handler has been {@linkplain Reconfigurable reconfigured}. */
    Config config();

    /** The deployment's {@code batch} settings, for a {@link Batcher}. */
    default BatchConfig batch() {
        return BatchConfig.DEFAULT;
    }

    ActorSystem<?> system();

    /** Counts a look-up of a key for the page and the metrics. {@link KeyedCache} does so itself. */
    default void countKey(boolean wasLoaded) {}

    /** The dispatcher of replicas; blocking is allowed. */
    Executor executor();

    /**
     * Records a number for a custom policy. It is valid until another value is recorded under the same name, or the
     * replica ends. May be called from any thread at any rate: changes are sent to the controller about once a second.
     *
     * @param name 1 to 63 lower-case letters, digits or hyphens; a replica has at most 16
     * @param value finite
     * @throws IllegalArgumentException naming key, rule and value
     */
    void recordMetric(String name, double value);

    /**
     * Starts an actor that is stopped with the replica. If the actor ends or fails before, the replica counts as
     * crashed and is replaced. To be called only from the factory or the handler's methods, not from stages that they
     * return.
     *
     * @param name unique among those of the replica
     */
    <T> ActorRef<T> spawn(Behavior<T> behavior, String name);
}
