package io.swell.outages;

import io.swell.outages.Event.Kind;
import io.swell.outages.Event.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What has become of the messages on one side of a story.
 *
 * @param lost messages that have not run
 * @param vanished those of them that are no dead letters either, and whose sender was not killed
 * @param gapSeconds the longest time in which no message began, up to the last that was sent or has begun
 */
record Tally(int sent, int lost, int vanished, int doubled, int overtaken, double gapSeconds) {

    /** @param events of each process in its own order */
    static Tally of(List<Event> events, Set<Integer> killedSenders, long sinceMillis) {
        Set<Message> open = new HashSet<>();
        events.stream().filter(it -> it.kind() == Kind.SENT).forEach(it -> open.add(it.message()));
        int sent = open.size();
        int doubled = 0;
        int overtaken = 0;
        Map<String, Integer> latest = new HashMap<>();
        for (Event run : events.stream().filter(it -> it.kind() == Kind.RAN).toList()) {
            doubled += open.remove(run.message()) ? 0 : 1;
            overtaken += latest.merge(run.sender() + " " + run.node() + " " + run.actor(), run.number(), Math::max)
                            > run.number()
                    ? 1
                    : 0;
        }
        int lost = open.size();
        events.stream().filter(it -> it.kind() == Kind.DEAD).forEach(it -> open.remove(it.message()));
        open.removeIf(message -> killedSenders.contains(message.sender()));
        return new Tally(sent, lost, open.size(), doubled, overtaken, longestGapSeconds(events, Kind.RAN, sinceMillis));
    }

    /** Between two events of that kind, or from the last to a later message. */
    static double longestGapSeconds(List<Event> events, Kind kind, long sinceMillis) {
        long before = sinceMillis;
        long longest = 0;
        for (long begun : events.stream()
                .filter(it -> it.kind() == kind)
                .mapToLong(Event::millis)
                .sorted()
                .toArray()) {
            longest = Math.max(longest, begun - before);
            before = Math.max(before, begun);
        }
        long lastSent = events.stream()
                .filter(it -> it.kind() == Kind.SENT)
                .mapToLong(Event::millis)
                .max()
                .orElse(before);
        return Math.max(longest, lastSent - before) / 1e3;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "gap %.1f s, lost %d of %d (%d without a dead letter)", gapSeconds, lost, sent, vanished);
    }
}
