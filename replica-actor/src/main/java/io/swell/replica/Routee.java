package io.swell.replica;

import akka.actor.typed.Behavior;
import akka.actor.typed.receptionist.ServiceKey;
import java.util.Objects;
import java.util.Optional;

/**
 * An actor that runs as a replica, with what Swell must know about its start and its end. Immutable.
 *
 * <pre>{@code
 * Routee.of(Ledger.create()).readyWhenRegistered(Ledger.KEY).withStopMessage(Ledger.Stop.INSTANCE)
 * }</pre>
 *
 * @param <M> class of the actor's messages
 */
public final class Routee<M> {

    private final Behavior<M> behavior;
    private final Optional<ServiceKey<?>> readyKey;
    private final Optional<M> stopMessage;

    private Routee(Behavior<M> behavior, Optional<ServiceKey<?>> readyKey, Optional<M> stopMessage) {
        this.behavior = behavior;
        this.readyKey = readyKey;
        this.stopMessage = stopMessage;
    }

    /** An actor that is ready when its setup has returned, and that is stopped without a message. */
    public static <M> Routee<M> of(Behavior<M> behavior) {
        Objects.requireNonNull(behavior, "the behavior must not be null");
        return new Routee<>(behavior, Optional.empty(), Optional.empty());
    }

    /**
     * For an actor that goes on loading after its setup. Its replica gets no request, and replaces no other, until the actor or one of its
     * children has registered with the receptionist under this key.
     */
    public Routee<M> readyWhenRegistered(ServiceKey<?> key) {
        Objects.requireNonNull(key, "the key must not be null");
        return new Routee<>(behavior, Optional.of(key), stopMessage);
    }

    /**
     * For an actor that has work left after its replies, such as a buffer. It gets this message after its last request, whenever its replica
     * moves, is scaled down or ends with its node. It must then stop itself within {@code graceful-shutdown-timeout}.
     */
    public Routee<M> withStopMessage(M message) {
        Objects.requireNonNull(message, "the stop message must not be null");
        return new Routee<>(behavior, readyKey, Optional.of(message));
    }

    public Behavior<M> behavior() {
        return behavior;
    }

    public Optional<ServiceKey<?>> readyKey() {
        return readyKey;
    }

    public Optional<M> stopMessage() {
        return stopMessage;
    }
}
