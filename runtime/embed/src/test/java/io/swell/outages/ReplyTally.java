package io.swell.outages;

import io.swell.outages.Event.Kind;
import io.swell.outages.Event.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What has become of the replies on one side of a story.
 *
 * @param lost replies that have not arrived
 * @param vanished those of them that are neither dead letters nor logged with a cause, although both of their nodes lived on
 * @param gapSeconds the longest time in which the senders heard nothing, up to their last message or reply; 0 if no reply is due
 */
record ReplyTally(int sent, int lost, int vanished, int doubled, double gapSeconds) {

    /**
     * How the nodes of a story have ended.
     *
     * @param millis by which each node that has stopped or was killed had ended
     */
    record Ends(Set<Integer> killed, Map<Integer, Long> millis) {

        boolean excuse(Event replied) {
            return killed.contains(replied.node())
                    || killed.contains(replied.sender())
                    || replied.millis() >= millis.getOrDefault(replied.sender(), Long.MAX_VALUE);
        }
    }

    static final ReplyTally NONE = new ReplyTally(0, 0, 0, 0, 0);

    /** @param logged replies whose loss a log names, with its cause */
    static ReplyTally of(List<Event> events, Ends ends, int logged, long sinceMillis) {
        Map<Message, Integer> heard = sums(events, Kind.HEARD);
        Map<Message, Integer> dead = sums(events, Kind.DEAD_REPLY);
        int sent = 0;
        int lost = 0;
        int unexplained = 0;
        int doubled = 0;
        for (Event replied :
                events.stream().filter(it -> it.kind() == Kind.REPLIED).toList()) {
            int missing = replied.replies() - heard.getOrDefault(replied.message(), 0);
            sent += replied.replies();
            lost += Math.max(0, missing);
            doubled += Math.max(0, -missing);
            unexplained += ends.excuse(replied) ? 0 : Math.max(0, missing - dead.getOrDefault(replied.message(), 0));
        }
        return new ReplyTally(
                sent,
                lost,
                Math.max(0, unexplained - logged),
                doubled,
                Tally.longestGapSeconds(events, Kind.HEARD, sinceMillis));
    }

    private static Map<Message, Integer> sums(List<Event> events, Kind kind) {
        Map<Message, Integer> sums = new HashMap<>();
        events.stream()
                .filter(it -> it.kind() == kind)
                .forEach(it -> sums.merge(it.message(), it.replies(), Integer::sum));
        return sums;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "gap %.1f s, lost %d of %d (%d without a cause)", gapSeconds, lost, sent, vanished);
    }
}
