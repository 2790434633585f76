package io.swell.handle;

import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Options of {@code Swell.router}. Immutable. */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class RouterOptions {

    private static final RouterOptions DEFAULTS = new RouterOptions(null, null, null);

    /**
     * Null for none.
     *
     * @hidden
     */
    public final @Nullable Duration timeout;

    /**
     * Null for none.
     *
     * @hidden
     */
    public final @Nullable ServiceKey<?> key;

    /**
     * Null for none.
     *
     * @hidden
     */
    public final @Nullable Function<Object, ?> orderKey;

    private RouterOptions(
            @Nullable Duration timeout, @Nullable ServiceKey<?> key, @Nullable Function<Object, ?> orderKey) {
        if (key != null && orderKey != null) {
            throw new IllegalArgumentException(
                    "a router cannot have both a service key and an order key, since it does not see when a message ends outside of Swell");
        }
        this.orderKey = orderKey;
        this.timeout = timeout;
        this.key = key;
    }

    /** Messages wait for any time, and go only to replicas. */
    public static RouterOptions defaults() {
        return DEFAULTS;
    }

    /**
     * A message that has waited so long for a replica goes to the dead letters. Once an actor has it, it may take any time. While an
     * overload makes messages expire, they go there after half of that time, so that the others are answered in time.
     *
     * @throws IllegalArgumentException unless it is positive
     */
    public RouterOptions withTimeout(Duration longestWait) {
        if (longestWait.isNegative() || longestWait.isZero()) {
            throw new IllegalArgumentException("timeout must be positive, was: " + longestWait);
        }
        return new RouterOptions(longestWait, key, orderKey);
    }

    /**
     * For a change-over from a group router, or back to one: the routees that run outside of Swell under this key get messages that find no
     * free replica, up to the share that a group router gives them.
     */
    public RouterOptions withServiceKey(ServiceKey<?> ofRoutees) {
        return new RouterOptions(timeout, Objects.requireNonNull(ofRoutees, "the key must not be null"), orderKey);
    }

    /**
     * Keeps the order of the messages with equal keys: each begins when the one before it has ended, on any free actor. Call it once for
     * each class of message that has keys. Other messages, and those whose key is null, wait for none.
     */
    public <M> RouterOptions withOrderKey(Class<M> messageType, Function<? super M, ?> keyOfMessage) {
        Objects.requireNonNull(messageType, "the class must not be null");
        Objects.requireNonNull(keyOfMessage, "the function must not be null");
        Function<Object, ?> ofOthers = orderKey == null ? _ -> null : orderKey;
        return new RouterOptions(
                timeout,
                key,
                message -> messageType.isInstance(message)
                        ? keyOfMessage.apply(messageType.cast(message))
                        : ofOthers.apply(message));
    }
}
