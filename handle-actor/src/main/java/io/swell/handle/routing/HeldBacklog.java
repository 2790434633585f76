package io.swell.handle.routing;

import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.protocol.RequestOutcome;
import java.util.List;

/** A backlog that goes to another node instead of to replicas. Its messages count as waiting here until they are {@link #moved} or lost. */
public final class HeldBacklog {

    private static final int LONGEST_PIECE = 512;

    private final MessageBacklog backlog;
    private final RequestDispatcher dispatcher;
    private final OngoingRequests ongoing;

    HeldBacklog(MessageBacklog backlog, RequestDispatcher dispatcher) {
        this.backlog = backlog;
        this.dispatcher = dispatcher;
        this.ongoing = dispatcher.ongoing;
    }

    public int size() {
        return backlog.size();
    }

    /** Whether more than {@link #size} wait, for earlier messages with their keys. */
    public boolean hasMoreBehindKeys() {
        return backlog.behindKeys() > 0;
    }

    /** Whether a third node could still deliver some of them. */
    public boolean hasSpareCopies() {
        return backlog.copies != null && backlog.copies.areAny();
    }

    /** Whether all earlier messages have ended. */
    public boolean isAllThatIsOpen() {
        return ongoing.unanswered() == size() + backlog.behindKeys();
    }

    /** It goes to replicas after all. No other node may still have earlier messages waiting. */
    public void release(long now) {
        backlog.release();
        dispatcher.dispatch(now);
    }

    /** The oldest messages that may travel together. */
    public List<RoutedMessage> front(long now) {
        return backlog.front(LONGEST_PIECE, now);
    }

    /** Removes so many of them. */
    public Call take(int size, long now) {
        Call piece = backlog.takeAway(size);
        dispatcher.dispatch(now);
        return piece;
    }

    public void moved(Call piece, long now) {
        ongoing.withdrawMessages(piece.size(), now);
        piece.answer(MessageRouting.PASSED_ON, now);
    }

    public void lost(Call piece, RequestOutcome.Failure why, long now) {
        ongoing.failMessages(piece, why, false, now);
    }

    public void loseRest(RequestOutcome.Failure why, long now) {
        backlog.failAll(why, now);
    }
}
