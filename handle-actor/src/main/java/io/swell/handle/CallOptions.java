package io.swell.handle;

import io.swell.shared.trace.Baggage;
import io.swell.shared.trace.CallOrigin;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of one call. Immutable.
 *
 * <pre>{@code
 * orders.call(CallOptions.idempotent().withPriority(Priority.HIGH), order);
 * }</pre>
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class CallOptions {

    private static final CallOptions DEFAULTS = new CallOptions(false, false, null, null, null, null, Map.of());

    final boolean isIdempotent;
    final boolean isDetached;
    final @Nullable Priority priority;
    final @Nullable Duration timeout;

    /**
     * Null for a random one.
     *
     * @hidden
     */
    public final @Nullable String requestId;

    final @Nullable String key;
    final Map<String, String> baggage;

    /**
     * Of the thread that has created an {@link ActorHandle.Call}, since the handle sends it on another.
     *
     * @hidden
     */
    public final @Nullable CallOrigin origin;

    private CallOptions(
            boolean isIdempotent,
            boolean isDetached,
            @Nullable Priority priority,
            @Nullable Duration timeout,
            @Nullable String requestId,
            @Nullable String key,
            Map<String, String> baggage) {
        this(isIdempotent, isDetached, priority, timeout, requestId, key, baggage, null);
    }

    private CallOptions(
            boolean isIdempotent,
            boolean isDetached,
            @Nullable Priority priority,
            @Nullable Duration timeout,
            @Nullable String requestId,
            @Nullable String key,
            Map<String, String> baggage,
            @Nullable CallOrigin origin) {
        this.isIdempotent = isIdempotent;
        this.isDetached = isDetached;
        this.priority = priority;
        this.timeout = timeout;
        this.requestId = requestId;
        this.key = key;
        this.baggage = baggage;
        this.origin = origin;
    }

    CallOptions withOriginOfThread() {
        CallOrigin present = CallOrigin.ofThread();
        return present == null
                ? this
                : new CallOptions(isIdempotent, isDetached, priority, timeout, requestId, key, baggage, present);
    }

    /** The options of {@code call(request)}. */
    public static CallOptions defaults() {
        return DEFAULTS;
    }

    /** The defaults, {@link #asIdempotent}. */
    public static CallOptions idempotent() {
        return DEFAULTS.asIdempotent();
    }

    /** The defaults, {@link #asDetached}. */
    public static CallOptions detached() {
        return DEFAULTS.asDetached();
    }

    /** The defaults, {@link #withPriority}. */
    public static CallOptions priority(Priority priority) {
        return DEFAULTS.withPriority(priority);
    }

    /** The defaults, {@link #withKey}. */
    public static CallOptions key(String key) {
        return DEFAULTS.withKey(key);
    }

    /** The request may run more than once, so it is retried and hedged as if the deployment were {@code idempotent}. */
    public CallOptions asIdempotent() {
        return new CallOptions(true, isDetached, priority, timeout, requestId, key, baggage);
    }

    /** For a handler's call that must outlive its request: it inherits neither deadline, cancellation nor priority. */
    public CallOptions asDetached() {
        return new CallOptions(isIdempotent, true, priority, timeout, requestId, key, baggage);
    }

    /** Replaces the priority of the request that the handler works on, or else {@link Priority#NORMAL}. */
    public CallOptions withPriority(Priority other) {
        return new CallOptions(
                isIdempotent,
                isDetached,
                Objects.requireNonNull(other, "priority must not be null"),
                timeout,
                requestId,
                key,
                baggage);
    }

    /** Replaces {@code request-timeout}, for all attempts together. Positive; at most 30 days. */
    public CallOptions withTimeout(Duration other) {
        return new CallOptions(
                isIdempotent,
                isDetached,
                priority,
                Objects.requireNonNull(other, "timeout must not be null"),
                requestId,
                key,
                baggage);
    }

    /** Names the request in failures and for the handler: 1 to 128 visible ASCII characters without spaces. */
    public CallOptions withRequestId(String other) {
        return new CallOptions(
                isIdempotent,
                isDetached,
                priority,
                timeout,
                Objects.requireNonNull(other, "requestId must not be null"),
                key,
                baggage);
    }

    /** Whether {@link #withKey} was called. */
    public boolean hasKey() {
        return key != null;
    }

    /** Calls with the same key prefer the same replica, from all processes. It is no guarantee: a full replica is passed over. */
    public CallOptions withKey(String other) {
        return new CallOptions(
                isIdempotent,
                isDetached,
                priority,
                timeout,
                requestId,
                Objects.requireNonNull(other, "key must not be null"),
                baggage);
    }

    /**
     * Adds a text that the replica finds in {@code RequestContext.baggage()}, and passes on to its own calls. It replaces an inherited
     * one with the same key. A call has at most 64 entries, with 8,192 bytes of UTF-8 in all.
     *
     * @param name 1 to 64 ASCII letters, digits, dots, hyphens or underscores
     * @throws IllegalArgumentException if a rule is broken
     */
    public CallOptions withBaggage(String name, String value) {
        return new CallOptions(
                isIdempotent, isDetached, priority, timeout, requestId, key, Baggage.with(baggage, name, value));
    }
}
