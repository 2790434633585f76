package io.swell.replica.context;

import akka.Done;
import io.swell.replica.pace.Visit;
import io.swell.shared.trace.CallChain;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request on its way through an actor: a call, or a run of messages. Its {@code HostedActor} guards it. */
public final class Delivery {

    /**
     * A message as its actor gets it.
     *
     * @param original as it was sent
     */
    public record Letter(Object message, Object original, Visit.Until until) {}

    /** Makes each message just before its turn. */
    public interface Letters {

        /** The error of its reply, or null, goes to {@code onReply}. */
        Letter open(int index, Consumer<@Nullable Throwable> onReply) throws Exception;
    }

    /** An {@code onReply} that is also told before the reply is sent. */
    public interface ReplyListener extends Consumer<@Nullable Throwable> {
        void replyLeaves();
    }

    private static final String NO_REPLY = "the actor has not replied";
    private static final BitSet NONE = new BitSet(0);

    /** Null outside of a replica, and for a quick message that is not booked. */
    public volatile @Nullable ActiveRequest request;

    public final Letters letters;
    public final long deliveredNanos;

    /** Fails only for a single message. */
    public final CompletableFuture<Done> end = new CompletableFuture<>();

    /** Of a quick message: whether the actor's state counts it. */
    public boolean isCounted;

    private final int size;

    // Most deliveries are quick messages, which need none of these.
    private BitSet finished = NONE;
    private BitSet withoutSlot = NONE;
    private Map<Integer, Throwable> failures = Map.of();

    private int taken;
    private int begun;
    private boolean isSetAside;

    public Delivery(@Nullable ActiveRequest request, int size, Letters letters, long nowNanos) {
        if (request != null) { // it spares a quick message the fence
            this.request = request;
        }
        this.size = size;
        this.taken = size;
        this.letters = letters;
        this.deliveredNanos = nowNanos;
    }

    public static TimeoutException noReply() {
        return new TimeoutException(NO_REPLY);
    }

    static boolean isNoReply(Throwable failure) {
        return failure instanceof TimeoutException && NO_REPLY.equals(failure.getMessage());
    }

    public boolean mayBeGivenBack() {
        return request != null && request.mayBeGivenBack();
    }

    public CallChain chain() {
        return request == null ? CallChain.NONE : request.execute().chain();
    }

    public long nestedWaitNanos() {
        return request == null ? 0 : request.nestedWaitNanos();
    }

    /** The messages that have not been given back. */
    public int taken() {
        return taken;
    }

    public int waiting() {
        return taken - begun;
    }

    /** Returns the index of the next message. */
    public int beginNext() {
        return begun++;
    }

    /** The waiting messages get no turn. */
    public void cut() {
        taken = begun;
    }

    public void releaseSlot(int index) {
        withoutSlot = with(withoutSlot, index);
    }

    private static BitSet with(BitSet messages, int index) {
        BitSet own = messages.isEmpty() ? new BitSet() : messages;
        own.set(index);
        return own;
    }

    /** Only its first end counts. */
    public void finish(int index, @Nullable Throwable failure) {
        if (failure != null && !finished.get(index)) {
            failures = failures.isEmpty() ? new TreeMap<>() : failures;
            failures.put(index, failure);
        }
        finished = with(finished, index);
        releaseSlot(index);
    }

    public boolean isFinished() {
        return finished.nextClearBit(0) >= taken;
    }

    /** True once, when it only awaits replies that have no slots. */
    public boolean takeSetAside() {
        boolean isNews = !isSetAside && !isFinished() && withoutSlot.nextClearBit(0) >= taken;
        isSetAside |= isNews;
        return isNews;
    }

    /** Fails what has not finished: with {@code unanswered} after its turn, and otherwise with {@code unfinished}. */
    public void failRest(boolean isInTurn, Throwable unanswered, Throwable unfinished) {
        for (int i = 0; i < taken; i++) {
            finish(i, i < begun - (isInTurn ? 1 : 0) ? unanswered : unfinished);
        }
    }

    /** By index. They do not change once it has finished. */
    public Map<Integer, Throwable> failures() {
        return failures;
    }

    /** The failure of the request as a whole. */
    public @Nullable Throwable failure() {
        return size == 1 ? failures.get(0) : null;
    }

    /** Runs the callbacks of a finished one, so it must not be called under the lock. */
    public void complete() {
        Throwable failure = failure();
        if (failure == null) {
            end.complete(Done.done());
        } else {
            end.completeExceptionally(failure);
        }
    }
}
