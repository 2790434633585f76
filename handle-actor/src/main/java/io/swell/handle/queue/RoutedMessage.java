package io.swell.handle.queue;

import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.NestedCall;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What was told to a router. A million may wait, so it has few fields. Once its handle has it, the handle's lock guards it. */
public sealed class RoutedMessage {

    /** A router, as its handle sees it. */
    public abstract static class Source {
        /** Its messages in the {@code MessageBacklog}. */
        public int waiting;

        /** Its messages in the {@link KeyLines}. */
        public int behindKeys;

        /** Its future messages that have been counted as arrivals, and those of them that count as queued; see {@code StreamLoad}. */
        public int foretold;

        public int foretoldQueued;

        /** Its {@code StayingMessages} that wait. */
        public int staying;

        /** The number of its latest message that has gone to a replica. */
        long latestSent;

        /** The same for its broadcasts. */
        long latestBroadcast;

        /** Its messages that have reached the handle and not ended. */
        public int open;

        private @Nullable Runnable afterLast;

        /** Whether a further message would travel alone. The receipt for the one before it may be on its way. A guess on other threads. */
        public final boolean sendsAlone() {
            return open <= 1;
        }

        /** Under the handle's lock: runs the action as soon as none of its messages is open. */
        public final void afterLastMessage(Runnable action) {
            if (open > 0) {
                afterLast = action;
            } else {
                action.run();
            }
        }

        private void ended() {
            if (--open == 0 && afterLast != null) {
                afterLast.run();
                afterLast = null;
            }
        }

        /** Runs under the handle's lock. */
        public abstract void failed(RoutedMessage message, RequestOutcome.Failure why);

        /** Whether two of its messages that reach the same actor must do so in order. */
        public boolean keepsOrder() {
            return true;
        }

        /** Whether {@code max-queued-requests} applies. */
        public boolean hasQueueLimit() {
            return true;
        }
    }

    /** What a broadcast, or a traced or intercepted message, has for itself, so that it travels alone. */
    public record Own(CallContext context, Consumer<RequestOutcome> ending, boolean isBroadcast) {}

    /** The replica that sends it, and the place of the message in a chain of calls. */
    public record Nesting(NestedCall call, CallChain chain) {}

    private static final class Keyed extends RoutedMessage {
        private final long key;

        Keyed(Object content, @Nullable Object sender, Source source, @Nullable Own own, long key) {
            super(content, sender, source, own);
            this.key = key;
        }

        @Override
        public long key() {
            return key;
        }
    }

    // Flags, since one more field would make each message an eighth larger.
    private static final int WAS_PROBE = 1;
    private static final int WAS_SENT = 2;
    private static final int HAS_SPARE = 4;
    private static final int AWAITS_DROP = 8;

    private final Object content;
    private final @Nullable Object sender;
    public final Source source;
    public final @Nullable Own own;

    public @Nullable Nesting nesting;

    /** Its place among the messages of its handle, from 1. */
    public long number;

    public long arrivedNanos;

    private byte losses;

    private byte flags;

    /** What {@link WaitingMemory} holds for it; 0 unless it has had to wait. */
    int heldBytes;

    List<WaitingMemory.Part> heldParts = List.of();

    /** Frees the room that it has had since it was sent; null for none. */
    private @Nullable Runnable release;

    /** Not volatile, since a full fence for each quick message is dear. */
    private boolean hasEnded;

    /** The sender is null unless a classic actor has sent it. */
    public RoutedMessage(Object content, @Nullable Object sender, Source source, @Nullable Own own) {
        this.content = content;
        this.sender = sender;
        this.source = source;
        this.own = own;
    }

    /** The same with one of the {@link MessageKeys}. */
    public static RoutedMessage of(
            Object content, @Nullable Object sender, Source source, @Nullable Own own, long key) {
        return key == MessageKeys.NONE
                ? new RoutedMessage(content, sender, source, own)
                : new Keyed(content, sender, source, own, key);
    }

    public long key() {
        return MessageKeys.NONE;
    }

    /** Whether it begins only when the message before it with the same key has ended. */
    public final boolean hasOrderKey() {
        return MessageKeys.isForOrder(key());
    }

    /** Whether it must go to the actor of its key, as in a pool with consistent hashing. */
    public final boolean hasHashKey() {
        return MessageKeys.isForActor(key());
    }

    /** Whether it leaves state in certain actors, so that the deployment must hold them. */
    public final boolean isAddressed() {
        return isBroadcast() || hasHashKey();
    }

    /** To be called before its handle has it. */
    public RoutedMessage releasing(@Nullable Runnable atItsEnd) {
        release = atItsEnd;
        return this;
    }

    /** What {@link #releasing} has set. */
    public @Nullable Runnable release() {
        return release;
    }

    public Object content() {
        return content;
    }

    public @Nullable Object sender() {
        return sender;
    }

    public CallContext ownContext() {
        return own == null ? CallContext.NONE : own.context();
    }

    /** Whether it went to an actor although all were known to throw. If it fails there, that is Swell's doing. */
    public boolean wasProbe() {
        return has(WAS_PROBE);
    }

    public void probes() {
        set(WAS_PROBE, true);
    }

    /** Whether another node may have a copy, which it would deliver if this one were lost; see {@code SpareCopies}. */
    public boolean hasSpareCopy() {
        return has(HAS_SPARE);
    }

    /** Whether it must not begin before that copy is dropped, since it could then run twice. */
    public boolean awaitsDrop() {
        return has(AWAITS_DROP);
    }

    public void gotSpareCopy(boolean mayRunTwice) {
        set(HAS_SPARE, true);
        set(AWAITS_DROP, !mayRunTwice);
    }

    public void lostSpareCopy() {
        set(HAS_SPARE | AWAITS_DROP, false);
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private void set(int flag, boolean is) {
        flags = (byte) (is ? flags | flag : flags & ~flag);
    }

    /** Whether {@link WaitingMemory} holds anything for it. */
    public boolean holdsMemory() {
        return heldBytes > 0 || !heldParts.isEmpty();
    }

    public boolean isBroadcast() {
        return own != null && own.isBroadcast();
    }

    /** A broadcast for a further replica, with the same place in the order. It must end too. */
    public RoutedMessage copy() {
        RoutedMessage copy = new RoutedMessage(content, sender, source, new Own(ownContext(), outcome -> {}, true));
        copy.nesting = nesting;
        copy.number = number;
        copy.arrivedNanos = arrivedNanos;
        source.open++;
        return copy;
    }

    /** Whether a message of its router that must not arrive before it has gone to any replica. */
    public boolean isOvertaken() {
        return latestFollower() > number;
    }

    /**
     * The number of the latest such message. With a key, those of its own wait for it, and only a broadcast must not pass it. After a loss,
     * all replicas may have moved on, so it takes any.
     */
    long latestFollower() {
        return losses > 0 || !source.keepsOrder() ? 0 : hasOrderKey() ? source.latestBroadcast : source.latestSent;
    }

    /** It has gone to a replica. */
    void sent() {
        set(WAS_SENT, true);
        source.latestSent = Math.max(source.latestSent, number);
        if (isBroadcast()) {
            source.latestBroadcast = Math.max(source.latestBroadcast, number);
        }
    }

    /** Since its arrival or its latest loss, also if a replica has given it back. */
    public boolean wasSent() {
        return has(WAS_SENT);
    }

    /** It was lost with its replica, and waits again. */
    public void lost() {
        losses++;
        set(WAS_SENT, false);
    }

    public int losses() {
        return losses;
    }

    public CallChain chain() {
        return nesting == null ? CallChain.NONE : nesting.chain();
    }

    /** Whether one request, and one entry in the books, can stand for both. */
    public boolean isLike(RoutedMessage other) {
        return !travelsAlone()
                && !other.travelsAlone()
                && hasOrderKey() == other.hasOrderKey()
                && source.keepsOrder() == other.source.keepsOrder()
                && isAwaited() == other.isAwaited()
                && chain().equals(other.chain());
    }

    /** Whether it needs a request of its own. One that was lost may be what ends replicas, and must not take others along. */
    public boolean travelsAlone() {
        return own != null || losses > 0 || hasHashKey();
    }

    private boolean isAwaited() {
        return nesting != null && nesting.call().isAwaited();
    }

    /** To be called once. */
    public void end(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Failure failure) {
            source.failed(this, failure);
        }
        if (own != null) {
            own.ending().accept(outcome);
        }
        if (release != null) {
            release.run();
        }
        source.ended();
        VarHandle.releaseFence();
        hasEnded = true;
    }

    /** Thread-safe. */
    public boolean hasEnded() {
        boolean has = hasEnded;
        VarHandle.acquireFence();
        return has;
    }
}
