package io.swell.shared.transport;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Counts the replies of one deployment to one other process, and finds how many of them are lost, by alternate marking. Replies name one
 * of two counters. Each round switches to the other, waits until the replies of the first have left the connection, and compares it with
 * that of the {@link ArrivedReplies}. Counters only grow, so a question may be repeated. No round runs without new replies. Thread-safe.
 */
final class SentReplies {

    /** The process that gets the replies. */
    interface Receiver {
        /** Fails if no answer comes. */
        CompletionStage<Long> arrived(long counter);

        boolean isGone();

        /** Runs the task after a pause, which lets Artery's other inbound lanes catch up with a mark. */
        void later(Runnable task);

        void missed(long replies);
    }

    private final Outlet outlet;
    private final Receiver receiver;
    private final long firstCounter = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE - 1);

    /** By counter: replies that were sent, and are not yet reported as lost. */
    private final long[] expected = new long[2];

    private int current;
    private boolean hasNewReplies;
    private boolean isInRound;

    SentReplies(Outlet outlet, Receiver receiver) {
        this.outlet = outlet;
        this.receiver = receiver;
    }

    /** Must be called as the outlet sends the reply, so that the round's mark is behind it. */
    synchronized CountedReply count(Object reply) {
        expected[current]++;
        hasNewReplies = true;
        beginRoundIfDue();
        return new CountedReply(firstCounter + current, reply);
    }

    boolean isObsolete() {
        return receiver.isGone();
    }

    private void beginRoundIfDue() {
        if (hasNewReplies && !isInRound) {
            isInRound = true;
            int index = current;
            receiver.later(
                    () -> outlet.sendWithReceipt(0, this::switchCounter, () -> receiver.later(() -> ask(index))));
        }
    }

    private synchronized void switchCounter() {
        current = 1 - current;
        hasNewReplies = false;
    }

    private void ask(int index) {
        if (receiver.isGone()) {
            return;
        }
        var _ = receiver.arrived(firstCounter + index).whenComplete((arrived, silence) -> {
            if (silence != null) {
                receiver.later(() -> ask(index));
                return;
            }
            long lost = endRound(index, arrived);
            if (lost > 0) {
                receiver.missed(lost);
            }
        });
    }

    private synchronized long endRound(int index, long arrived) {
        long lost = expected[index] - arrived;
        expected[index] = arrived;
        isInRound = false;
        beginRoundIfDue();
        return lost;
    }
}
