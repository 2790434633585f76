package io.swell.handle.queue;

import io.swell.handle.queue.Attempt.Stage;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.service.Declinable;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.NestedCall;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A caller's request or a {@link Run} of messages, from its arrival at the handle until its one answer. It has one {@link Attempt}, and one more for each
 * retry or hedge.
 */
public final class Call {

    /** Value of {@link #queuedNanos} while the call has no replica. */
    private static final long STILL_QUEUED = -1;

    private final Object content;
    private final CallContext context;
    private final CallChain chain;
    private final boolean idempotent;
    private final Consumer<RequestOutcome> caller;
    private final long arrivedNanos;
    private final long deadlineNanos;
    private @Nullable Attempt latest;
    private @Nullable NestedCall nested;
    private @Nullable Runnable whenAnswered;
    private boolean answered;

    /** Whether a replica failed while it had this call, which may be the cause. */
    private boolean sawCrash;

    /** How long it waited for its first replica. */
    private long queuedNanos = STILL_QUEUED;

    /** Whether the meter has counted it as over the SLO. */
    private boolean countedLate;

    private long waitedAtReplicaNanos;
    private long waitedAtPortNanos;

    /** Null for none. */
    private @Nullable String key;

    /** Whether it has waited for its key's replica as long as it may. */
    private boolean takesAnyReplica;

    /** Null unless it is a router's message. */
    private @Nullable MessageOrder order;

    private long number;

    private @Nullable ReplicaLoad addressee;
    private boolean isAtGate;
    private RequestOutcome.@Nullable Failure whyItStays;

    /** A call that arrives now. */
    public Call(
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
    }

    /** Sets the key by which it prefers a replica; null for none. */
    public void keyedBy(@Nullable String given) {
        key = given;
    }

    /** Counts it for the deployment that makes it; null for none. */
    public void countAs(@Nullable NestedCall ofCaller) {
        nested = ofCaller;
        if (ofCaller != null) {
            ofCaller.began(arrivedNanos, 1);
        }
    }

    /** The call for messages that have been counted as arrived. Its times are those of the first. */
    public static Call of(Run run, CallContext context, MessageOrder order, long timeoutNanos) {
        RoutedMessage first = run.first();
        Call call = new Call(run, context, first.chain(), false, run::end, first.arrivedNanos, timeoutNanos);
        call.order = order;
        call.number = first.number;
        call.nested = first.nesting == null ? null : first.nesting.call();
        return call;
    }

    /** A call with the same past, for messages that leave its run. */
    public Call part(List<RoutedMessage> messages) {
        Call part = of(run().part(messages), context, Objects.requireNonNull(order), timeoutNanos());
        part.queuedNanos = queuedNanos;
        part.countedLate = countedLate;
        part.waitedAtReplicaNanos = waitedAtReplicaNanos;
        return part;
    }

    /** Keeps so many messages, and returns a call that waits with the others. */
    Call splitAfter(int kept) {
        List<RoutedMessage> all = run().messages();
        Call tail = part(all.subList(kept, all.size()));
        tail.returnsToQueue();
        run().carry(all.subList(0, kept));
        return tail;
    }

    /** Only if it {@link #isMessage}. */
    public Run run() {
        return (Run) content;
    }

    /** As how many requests it counts. */
    public int size() {
        return isMessage() ? run().messages().size() : 1;
    }

    /** Whether it carries messages of routers; see {@code MessageRouting}. */
    public boolean isMessage() {
        return order != null;
    }

    public @Nullable MessageOrder order() {
        return order;
    }

    /** The only replica that may get this copy of a broadcast, or this message with a hash key; null for all other calls. */
    public @Nullable ReplicaLoad addressee() {
        return addressee;
    }

    public void addressTo(ReplicaLoad replica) {
        addressee = replica;
    }

    /** Why its message cannot reach another process; null unless it is one of the {@code StayingMessages}. */
    public RequestOutcome.@Nullable Failure whyItStays() {
        return whyItStays;
    }

    void stayBecause(RequestOutcome.Failure why) {
        whyItStays = why;
    }

    /** Sets whether it is the head of a backlog and must wait for more than a slot, as a broadcast does at the {@code BroadcastGate}. */
    public void setAtGate(boolean is) {
        isAtGate = is;
    }

    public boolean mayGoTo(ReplicaLoad replica) {
        if (isAtGate || (isMessage() && run().first().awaitsDrop())) {
            return false;
        }
        return addressee == null
                ? whyItStays == null || replica.isHere()
                : addressee.replica().equals(replica.replica());
    }

    /** The place of its first message among those of its handle, from 1. */
    public long number() {
        return number;
    }

    /** A pause of this JVM has kept it in the socket of an HTTP port. */
    public void waitedAtPort(long nanos) {
        waitedAtPortNanos = nanos;
    }

    /** As its caller has seen it. */
    public long tookNanos(long nowNanos) {
        return waitedAtPortNanos + Math.max(0, ageNanos(nowNanos));
    }

    public Object content() {
        return content;
    }

    /** The request, or the first of its messages. */
    public Object firstContent() {
        return isMessage() ? run().first().content() : content;
    }

    /** Whether it has less time left than that, though its timeout is longer. Messages keep their order instead. */
    boolean isShortOf(long neededNanos, long nowNanos) {
        return !isMessage() && remainingNanos(nowNanos) < neededNanos && timeoutNanos() > neededNanos;
    }

    public CallContext context() {
        return context;
    }

    public CallChain chain() {
        return chain;
    }

    /** The messages of a router must not overtake each other. */
    public int rank() {
        return isMessage() ? 0 : chain.rank();
    }

    public boolean isIdempotent() {
        return idempotent;
    }

    public long arrivedNanos() {
        return arrivedNanos;
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    public long timeoutNanos() {
        return deadlineNanos - arrivedNanos;
    }

    public Duration timeout() {
        return Duration.ofNanos(timeoutNanos());
    }

    /** Time until the caller's timeout; not positive afterwards. */
    public long remainingNanos(long nowNanos) {
        return deadlineNanos - nowNanos;
    }

    public long ageNanos(long nowNanos) {
        return nowNanos - arrivedNanos;
    }

    /** The key by which it prefers a replica; null for none. */
    public @Nullable String key() {
        return key;
    }

    public boolean takesAnyReplica() {
        return takesAnyReplica;
    }

    /** It has waited for the replica of its key as long as it may. */
    public void stopsWaitingForKey() {
        takesAnyReplica = true;
    }

    public boolean sawCrash() {
        return sawCrash;
    }

    /** A replica failed while it had this call, which may be the cause. */
    public void replicaCrashed() {
        sawCrash = true;
    }

    /**
     * Its first attempt has a slot.
     *
     * @param isLate whether it has waited longer than the SLO allows
     * @return whether to count it as late now; a call counts once, even if it is refused and waits again
     */
    public boolean leavesQueue(long nowNanos, boolean isLate) {
        queuedNanos = tookNanos(nowNanos);
        boolean counts = isLate && !countedLate;
        countedLate |= isLate;
        return counts;
    }

    /**
     * A replica has answered, where it waited so long for a thread and a CPU.
     *
     * @return whether to count it as late now
     */
    public boolean waitedAtReplica(long nanos, boolean isLate) {
        waitedAtReplicaNanos = nanos;
        boolean counts = isLate && !countedLate;
        countedLate |= isLate;
        return counts;
    }

    public long waitedAtReplicaNanos() {
        return waitedAtReplicaNanos;
    }

    /** Its first attempt was refused, so its wait goes on. */
    public void returnsToQueue() {
        queuedNanos = STILL_QUEUED;
    }

    /** How long it has waited for its first replica. */
    public long waitedNanos(long nowNanos) {
        return queuedNanos == STILL_QUEUED ? tookNanos(nowNanos) : queuedNanos;
    }

    Attempt newAttempt() {
        latest = new Attempt(this, latest);
        return latest;
    }

    public boolean isDeclinedBy(RequestOutcome outcome) {
        return content instanceof Declinable request
                && outcome instanceof RequestOutcome.Completed completed
                && request.isDeclinedBy(completed.response());
    }

    /** Whether it has been retried or hedged. */
    public boolean isRepeated() {
        return latest != null && latest.isRepeat();
    }

    /** Latest first. */
    public Stream<Attempt> attempts() {
        return Stream.iterate(latest, Objects::nonNull, Attempt::earlier);
    }

    /** The attempts beside this one that may still answer the caller. */
    public List<Attempt> openBeside(Attempt attempt) {
        return isRepeated()
                ? attempts().filter(other -> other != attempt && other.isOpen()).toList()
                : List.of();
    }

    /** Whether this replica has or had one of its attempts. */
    public boolean hasTried(ReplicaLoad replica) {
        for (Attempt attempt = latest; attempt != null; attempt = attempt.earlier()) {
            if (attempt.isAt(replica)) {
                return true;
            }
        }
        return false;
    }

    /** Number of attempts, without those that handlers declined. */
    public long runs() {
        return attempts()
                .map(Attempt::failure)
                .filter(failure -> failure == null || failure.begun())
                .count();
    }

    /** The outcome for the caller. It says that the request has not begun only if that holds for all attempts. */
    public RequestOutcome overall(RequestOutcome last) {
        if (!isRepeated() || !(last instanceof RequestOutcome.Failure failure) || failure.begun()) {
            return last;
        }
        RequestOutcome.Failure begun = attempts()
                .map(Attempt::failure)
                .filter(earlier -> earlier != null && earlier.begun())
                .findFirst()
                .orElse(null);
        if (begun == null && attempts().noneMatch(attempt -> attempt.stage() == Stage.SENT)) {
            return last;
        }
        if (last instanceof Expired expired) {
            return new Expired(expired.deployment(), expired.timeout(), true, expired.why());
        }
        if (last instanceof Cancelled cancelled) {
            return new Cancelled(cancelled.deployment(), true);
        }
        return Objects.requireNonNullElse(begun, last);
    }

    /** Sets what releases its memory. */
    void whenAnswered(Runnable release) {
        whenAnswered = release;
    }

    public void answer(RequestOutcome outcome, long nowNanos) {
        if (answered) {
            throw new IllegalStateException("a caller is answered once; a second answer was: " + outcome);
        }
        answered = true;
        if (whenAnswered != null) {
            whenAnswered.run();
        }
        if (nested != null) {
            nested.ended(arrivedNanos, Math.max(0, waitedNanos(nowNanos)) + waitedAtReplicaNanos, nowNanos, size());
        }
        caller.accept(outcome);
    }
}
