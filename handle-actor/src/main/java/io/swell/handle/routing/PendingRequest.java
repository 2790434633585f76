package io.swell.handle.routing;

import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a call, from its arrival until no caller waits for it and no replica has it any more. Only {@link
 * OngoingRequests} changes its state.
 *
 * <pre>
 * NEW ──► WAITING ◄──► RUNNING ──► ABANDONED (no caller waits for it, the replica still has it)
 *            └────────────┴────────────┴──► ENDED
 * </pre>
 */
public final class PendingRequest {

    /** The state of the request. */
    enum Stage {
        NEW,
        WAITING,
        RUNNING,
        ABANDONED,
        ENDED
    }

    /** Value of {@link #waitNanos} without a replica. */
    static final long WAITS = -1;

    private final Object content;
    private final CallContext context;
    private final CallChain chain;
    private final boolean idempotent;
    private final Consumer<RequestOutcome> caller;
    private final long arrivedNanos;
    private final long deadlineNanos;

    Stage stage = Stage.NEW;
    long id;

    @Nullable
    ReplicaLoad replica;

    boolean countedLate;

    /** All attempts of its call; null while this is the only one. */
    @Nullable
    Attempts attempts;

    private boolean isRepeat;

    /** Whether another attempt decides the outcome of the call. */
    boolean isSuperseded;

    /** Whether the caller has a response whose streams keep the slot. */
    boolean isStreaming;

    /** Whether it waits outside of the queue, because only replicas that its call has tried have room. */
    boolean isPostponed;

    /** How long its call waited for its first replica; {@link #WAITS} until then. */
    long waitNanos = WAITS;

    /** When it was assigned to its replica. */
    long sentNanos;

    /** Takes the message to the replica back if it has not been sent; null if it was sent at once. */
    private @Nullable BooleanSupplier unsent;

    /** When it is due next: the time to hedge it, its deadline, later the next message to its replica. */
    long dueNanos;

    /** Its index in {@link DueTimes}; -1 for none. */
    int duePlace = -1;

    /** Neighbours in {@link RequestQueue}. */
    @Nullable
    PendingRequest previous;

    @Nullable
    PendingRequest next;

    private boolean answered;

    /** A request that arrives now; the caller is told its outcome exactly once. */
    public PendingRequest(
            Object content,
            CallContext context,
            CallChain chain,
            boolean idempotent,
            Consumer<RequestOutcome> caller,
            long nowNanos,
            long timeoutNanos) {
        this.content = content;
        this.context = context;
        this.chain = chain;
        this.idempotent = idempotent;
        this.caller = caller;
        this.arrivedNanos = nowNanos;
        this.deadlineNanos = nowNanos + timeoutNanos;
        this.dueNanos = deadlineNanos;
    }

    /** Another attempt of the same call, for another replica than the one that has this attempt. */
    PendingRequest again() {
        if (attempts == null) {
            attempts = new Attempts(this);
        }
        PendingRequest repeat =
                new PendingRequest(content, context, chain, idempotent, caller, arrivedNanos, timeoutNanos());
        repeat.attempts = attempts;
        repeat.isRepeat = true;
        repeat.waitNanos = waitNanos;
        attempts.add(repeat, replica());
        return repeat;
    }

    /** The other attempts of its call that may still answer the caller. */
    List<PendingRequest> others() {
        return attempts == null ? List.of() : attempts.openBeside(this);
    }

    /** Whether this replica has or had an attempt of its call. */
    boolean hasTried(ReplicaLoad other) {
        return other == replica || (attempts != null && attempts.hasTried(other));
    }

    /** The chain of its call. */
    public CallChain chain() {
        return chain;
    }

    /** Whether it is a retry or a hedge. */
    public boolean isRepeat() {
        return isRepeat;
    }

    boolean isIdempotent() {
        return idempotent;
    }

    public Object content() {
        return content;
    }

    public CallContext context() {
        return context;
    }

    /** Id of this attempt. Another attempt gets another id, so that a late answer is not confused with it. */
    public long id() {
        return id;
    }

    /** The replica of the request. */
    public ReplicaLoad replica() {
        if (replica == null) {
            throw new IllegalStateException("no replica has this request, it is " + stage);
        }
        return replica;
    }

    /** Its message to the replica waits; {@code takeBack} answers whether it still did, and is then never sent. */
    public void waitsToBeSent(BooleanSupplier takeBack) {
        unsent = takeBack;
    }

    /** Whether its replica has not received it and never will. */
    boolean isTakenBack() {
        return unsent != null && unsent.getAsBoolean();
    }

    /** Whether a replica has it and its caller waits. */
    public boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    boolean isOpen() {
        return stage == Stage.WAITING || stage == Stage.RUNNING;
    }

    public boolean hasEnded() {
        return stage == Stage.ENDED;
    }

    public Duration timeout() {
        return Duration.ofNanos(timeoutNanos());
    }

    long timeoutNanos() {
        return deadlineNanos - arrivedNanos;
    }

    /** Time until the caller's timeout; not positive afterwards. */
    public Duration remaining(long nowNanos) {
        return Duration.ofNanos(remainingNanos(nowNanos));
    }

    long remainingNanos(long nowNanos) {
        return deadlineNanos - nowNanos;
    }

    public long waitedNanos(long nowNanos) {
        return nowNanos - arrivedNanos;
    }

    void move(Stage from, Stage to) {
        if (stage != from) {
            throw new IllegalStateException("a request that is " + stage + " cannot go from " + from + " to " + to);
        }
        stage = to;
    }

    void answer(RequestOutcome outcome) {
        if (answered) {
            throw new IllegalStateException("a caller is answered once; a second answer was: " + outcome);
        }
        answered = true;
        caller.accept(outcome);
    }
}
