package io.swell.replica.replies;

import io.swell.replica.replies.ReplyWay.Origin;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.text.ShortText;
import io.swell.shared.transport.PayloadChannel;
import java.util.HashSet;
import java.util.Set;

/**
 * Asks routers on other nodes to keep a class of message there, since a reply to one has not arrived whole. A reply cannot stay at home,
 * but the next message can. Thread-safe.
 */
final class StayRequests {

    /** A request may be lost, so it is repeated if such messages still come after this time. */
    private static final long REPEAT_NANOS = 10_000_000_000L;

    private static final int LONGEST_REASON = 1_000;

    private final PayloadChannel channel;
    private final Set<Origin> asked = new HashSet<>();
    private volatile boolean hasAsked;
    private long sinceNanos;

    StayRequests(PayloadChannel channel) {
        this.channel = channel;
    }

    /** Whether it has lately asked, so that the replies need no check. */
    boolean hasAsked(Origin origin) {
        return hasAsked && isRecent(origin);
    }

    private synchronized boolean isRecent(Origin origin) {
        if (System.nanoTime() - sinceNanos > REPEAT_NANOS) {
            asked.clear();
        }
        return asked.contains(origin);
    }

    synchronized void ask(Origin origin, String why) {
        if (isRecent(origin)) {
            return;
        } else if (asked.isEmpty()) {
            sinceNanos = System.nanoTime();
        }
        asked.add(origin);
        hasAsked = true;
        channel.send(
                new HandleCommand.KeepMessages(origin.message().getName(), ShortText.of(why, LONGEST_REASON)),
                origin.handle());
    }
}
