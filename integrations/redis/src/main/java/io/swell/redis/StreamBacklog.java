package io.swell.redis;

import static io.swell.redis.Group.number;
import static io.swell.redis.Group.text;

import io.swell.worker.Backlog;
import io.swell.worker.counting.CountByRanges;
import io.swell.worker.counting.CountByRanges.Part;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.StreamEntryID;

/** Counts the waiting and the dead jobs of a Redis consumer group. No entry leaves the server for that. */
final class StreamBacklog {

    private final Group group;
    private final long leaseMillis;
    private final CountByRanges<StreamEntryID> counted = new CountByRanges<>();

    StreamBacklog(Group group, long leaseMillis) {
        this.group = group;
        this.leaseMillis = leaseMillis;
    }

    synchronized Backlog read() {
        List<?> state = group.list(Scripts.BACKLOG, leaseMillis);
        long length = number(state.get(1));
        StreamEntryID first = new StreamEntryID(text(state.get(2)));
        StreamEntryID delivered = new StreamEntryID(text(state.get(3)));
        long unread = first.compareTo(delivered) > 0 ? length : number(state.get(4));
        if (unread < 0) {
            unread = Math.min(length, counted.count((after, upTo) -> count(later(after, delivered), upTo)));
        }
        String dead = group.link().key(group.deadStream());
        long again = number(state.getFirst());
        long ageMillis = number(state.get(5));
        Backlog backlog = Backlog.of(again + unread).dead(group.link().call(redis -> redis.xlen(dead)));
        // The id of an entry that runs again does not say since when it is due.
        return again == 0 && ageMillis >= 0 ? backlog.oldest(Duration.ofMillis(ageMillis)) : backlog;
    }

    private static StreamEntryID later(@Nullable StreamEntryID one, StreamEntryID other) {
        return one != null && one.compareTo(other) > 0 ? one : other;
    }

    private Part<StreamEntryID> count(StreamEntryID after, @Nullable StreamEntryID upTo) {
        List<?> part = group.list(Scripts.COUNT, after, upTo == null ? "+" : upTo);
        return new Part<>(number(part.getFirst()), part.size() == 1 ? null : new StreamEntryID(text(part.get(1))));
    }
}
