package io.swell.replica.pace;

import io.swell.shared.protocol.hosts.ActorUse;
import org.jspecify.annotations.Nullable;

/**
 * What a host knows about the actor of one version of a deployment. Its replicas share it, so that a new one need not learn it again. A
 * <i>turn</i> is the time in which the actor is inside its {@code receive} for a request.
 *
 * <p>Turns for other messages are no cost of requests: more replicas would only multiply the work of a timer. Thread-safe; times are in
 * nanoseconds.
 */
public final class ActorPace {

    /** So much work may wait in a replica. It keeps the actor busy while the next request is on its way, and makes no call late. */
    static final long AHEAD_NANOS = 20_000_000;

    /** A shorter turn is over before a refused request could reach another replica. */
    private static final long SLOW_NANOS = 1_000_000;

    private static final int TURNS = 64;

    private final Mean turn = new Mean(TURNS);
    private final Mean slowShare = new Mean(TURNS / 4);
    private final Mean answeredShare = new Mean(TURNS);
    private final Mean goesOnShare = new Mean(TURNS / 4);
    private @Nullable InnerQueue queue;

    /** Read for each request, so without the lock. */
    private volatile int mailboxDepth = 1;

    private volatile boolean worksAfterReplies;

    /**
     * @param isAnswered whether the request was over by the end of its turn
     * @param afterReplyNanos for how long the turn went on then
     */
    synchronized void turnTook(long nanos, boolean isAnswered, long afterReplyNanos) {
        goesOnShare.add(afterReplyNanos >= SLOW_NANOS ? 1 : 0);
        if (worksAfterReplies != goesOnShare.value() > 0.5) {
            worksAfterReplies = !worksAfterReplies;
        }
        turn.add((double) nanos);
        slowShare.add(nanos >= SLOW_NANOS ? 1 : 0);
        answeredShare.add(isAnswered ? 1 : 0);
        int depth = slowShare.value() > 0.5 ? depthFor(turn.value()) : Integer.MAX_VALUE;
        if (depth != mailboxDepth) {
            mailboxDepth = depth;
        }
    }

    synchronized InnerQueue.Request leftOpen(InnerQueue.Line line, long nowNanos) {
        return line.begin(nowNanos);
    }

    /** Returns how long the request has waited after its turn. */
    synchronized long replied(InnerQueue.Request request, long nowNanos) {
        queue = queue == null ? new InnerQueue() : queue;
        return queue.replied(request, nowNanos);
    }

    synchronized void lost(InnerQueue.Request request) {
        InnerQueue.lost(request);
    }

    private static int depthFor(double nanosOfEach) {
        return 1 + (int) (AHEAD_NANOS / Math.max(SLOW_NANOS, nanosOfEach));
    }

    /** The requests that may have or await their turn at a time. One, until a turn was timed. */
    int mailboxDepth() {
        return mailboxDepth;
    }

    /** Whether a reply mostly comes before the work. Otherwise the turn is about to end. */
    boolean worksAfterReplies() {
        return worksAfterReplies;
    }

    synchronized double turnNanos() {
        return turn.value();
    }

    /** Whether it does its work inside its {@code receive}. It then has forgotten a request that is still open after its turn, or passed it on. */
    public synchronized boolean answersInItsTurn() {
        return answeredShare.value() > 0.9;
    }

    /** An actor that replies later gets no limit for its turns, since it may be waiting for a batch to fill. */
    public synchronized ActorUse use() {
        if (turn.isEmpty()) {
            return ActorUse.NONE;
        }
        if (answersInItsTurn()) {
            return ActorUse.of(turn.value() < SLOW_NANOS ? 0 : depthFor(turn.value()), turn.value(), false);
        }
        if (queue == null || queue.lanes() == 0) {
            return ActorUse.of(0, turn.value(), false);
        }
        double whole = turn.value() + queue.requestNanos();
        return ActorUse.of(
                queue.lanes() * depthFor(whole), Math.max(turn.value(), queue.requestNanos() / queue.lanes()), true);
    }
}
