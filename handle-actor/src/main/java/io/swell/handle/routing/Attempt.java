package io.swell.handle.routing;

import io.swell.shared.protocol.RequestOutcome;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One try to have a {@link Call} answered. It takes one slot of one replica. Only {@link OpenAttempts} changes its stage.
 *
 * <pre>
 * WAITING ◄──► SENT ──► STREAMING or ORPHANED
 *    └───────────┴────────────┴──► ENDED
 * </pre>
 */
public final class Attempt {

    enum Stage {
        /** In the {@link CallQueue}. */
        WAITING,
        /** It has a slot, and its caller waits. */
        SENT,
        /** The caller has a response whose streams keep the slot. */
        STREAMING,
        /** It has a slot, but its caller has given up or another attempt has answered. */
        ORPHANED,
        ENDED
    }

    /** What happens at its due time. */
    enum Due {
        /** It no longer waits for the replica of its key. */
        ANY_REPLICA,
        HEDGE,
        DEADLINE,
        /** The replica is told that no caller waits for an answer, and replies if it does not have the request. */
        REMINDER
    }

    private final Call call;
    private final @Nullable Attempt earlier;

    Stage stage = Stage.WAITING;
    long id;
    long sentNanos;

    /** Whether it has little time left and waits behind those that have more; see {@link Overload}. */
    boolean isDeferred;

    /** Whether it had a slot, but its replica never began it. */
    boolean neverBegan;

    private int encodedBytes;

    /** Null while it waits. */
    @Nullable
    ReplicaLoad replica;

    /** Why it ended while its call went on. */
    RequestOutcome.@Nullable Failure failure;

    /** The outcome of its call, if this attempt decided it. */
    @Nullable
    RequestOutcome outcome;

    /** Takes the message to the replica back if it has not been sent; null if it was sent at once. */
    private @Nullable BooleanSupplier unsent;

    /** Its entry in {@link DueTimes}. */
    Due due = Due.DEADLINE;

    long dueNanos;
    int duePlace = -1;

    /** Its place in {@link Lanes}. */
    Lanes.@Nullable Lane lane;

    @Nullable
    Attempt previous;

    @Nullable
    Attempt next;

    Attempt(Call call, @Nullable Attempt earlier) {
        this.call = call;
        this.earlier = earlier;
    }

    public Call call() {
        return call;
    }

    /** The attempt of the same call before this one. */
    @Nullable
    Attempt earlier() {
        return earlier;
    }

    /** Whether it is a retry or a hedge. */
    public boolean isRepeat() {
        return earlier != null;
    }

    /** Whether it still has a slot although another attempt has decided its call. */
    public boolean isSuperseded() {
        return stage == Stage.ORPHANED && outcome == null;
    }

    /** Its id in messages. It gets a new one each time it is sent, so that a late answer is not taken for a new one. */
    public long id() {
        return id;
    }

    public ReplicaLoad replica() {
        if (replica == null) {
            throw new IllegalStateException("no replica has this attempt, it is " + stage);
        }
        return replica;
    }

    /** Its message to the replica waits; {@code takeBack} answers whether it still did, and is then never sent. */
    public void waitsToBeSent(BooleanSupplier takeBack) {
        unsent = takeBack;
    }

    /** Takes its message back if that still waits. If so, the replica never receives it. */
    boolean takeBack() {
        neverBegan = unsent != null && unsent.getAsBoolean();
        return neverBegan;
    }

    /** The size of its request in a message; 0 until it was encoded. */
    public int encodedBytes() {
        return encodedBytes;
    }

    public void encodedAs(int bytes) {
        encodedBytes = bytes;
    }

    /** Attempts of a higher level get slots first: by rank, and within a rank those that are not deferred. */
    int level() {
        return 2 * call.rank() - (isDeferred ? 1 : 0);
    }

    /** Whether it may still answer the caller. */
    boolean isOpen() {
        return stage == Stage.WAITING || stage == Stage.SENT;
    }

    void move(Stage from, Stage to) {
        if (stage != from) {
            throw new IllegalStateException("an attempt that is " + stage + " cannot go from " + from + " to " + to);
        }
        stage = to;
    }
}
