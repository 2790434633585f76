package io.swell.handle.actor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * What a {@link BacklogTransfer} or a {@link CopySender} knows of one taker: the pieces that it has not confirmed, and whether it may get more. Pure.
 *
 * @param <P> a piece
 */
final class TakerLink<P> {

    private record Open<P>(long id, P piece, int bytes) {}

    /** Four of a taker's receipts. One that is silent for so long gets no new pieces, since they might be lost with it. */
    private static final long QUIET_NANOS = 1_000_000_000;

    /** Without a confirmation, the open pieces are sent again after this time. */
    private static final long REPEAT_NANOS = 2_000_000_000L;

    /** A taker that confirms nothing for so long is taken to be gone. */
    private static final long SILENCE_NANOS = 10_000_000_000L;

    private static final int MOST_OPEN_PIECES = 128;
    private static final int MOST_OPEN_BYTES = 1 << 20;

    private final Deque<Open<P>> open = new ArrayDeque<>();
    private long openBytes;
    private long lastId;
    private long endedId;
    private boolean isLeaving;
    private long heardNanos;

    /** Since when the oldest open piece has been the next to be confirmed. */
    private long progressNanos;

    private long sentNanos;

    /** The taker has just answered the search. */
    TakerLink(long now) {
        this.heardNanos = now;
    }

    /** The number of the latest piece; the first has 1. */
    long lastId() {
        return lastId;
    }

    boolean hasOpen() {
        return !open.isEmpty();
    }

    /** Its node is no longer {@code Up}. */
    void leaves() {
        isLeaving = true;
    }

    boolean takesMore(long now) {
        return !isDoubtful(now) && hasRoom(MOST_OPEN_PIECES);
    }

    boolean hasRoom(int mostPieces) {
        return open.size() < mostPieces && openBytes < MOST_OPEN_BYTES;
    }

    /** The piece with the next number is being sent. */
    void sent(P piece, int bytes, long now) {
        progressNanos = open.isEmpty() ? now : progressNanos;
        sentNanos = now;
        open.add(new Open<>(++lastId, piece, bytes));
        openBytes += bytes;
    }

    /** Takes a receipt, and returns the pieces that it is the first to confirm. */
    List<P> confirmed(long takenId, long nowEndedId, long now) {
        heardNanos = now;
        endedId = Math.max(endedId, nowEndedId);
        List<P> taken = new ArrayList<>(0);
        while (!open.isEmpty() && open.element().id() <= takenId) {
            openBytes -= open.element().bytes();
            taken.add(open.remove().piece());
            progressNanos = now;
        }
        return taken;
    }

    /** Returns the pieces that are to be sent again now. */
    Collection<P> repeat(long now) {
        if (open.isEmpty() || now - progressNanos <= REPEAT_NANOS || now - sentNanos <= REPEAT_NANOS) {
            return List.of();
        }
        sentNanos = now;
        return unconfirmed();
    }

    List<P> unconfirmed() {
        return open.stream().map(Open::piece).toList();
    }

    /** Whether a message up to that piece may still be answered. */
    boolean awaitsEndOf(long pieceId, long now) {
        return endedId < pieceId && now - heardNanos < SILENCE_NANOS;
    }

    /** Whether later messages should take another way: this taker has none that they could overtake, or is gone. */
    boolean isSpent(long now) {
        boolean isGone = (isLeaving && isQuiet(now))
                || now - heardNanos > SILENCE_NANOS
                || (hasOpen() && now - progressNanos > SILENCE_NANOS);
        return isGone || (isDoubtful(now) && endedId >= lastId);
    }

    private boolean isDoubtful(long now) {
        return isLeaving || isQuiet(now);
    }

    private boolean isQuiet(long now) {
        return now - heardNanos > QUIET_NANOS;
    }
}
