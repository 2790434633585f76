package io.swell.redis;

import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.XClaimParams;
import redis.clients.jedis.params.XPendingParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.resps.StreamGroupInfo;
import redis.clients.jedis.resps.StreamPendingEntry;

/**
 * One consumer in a group of a Redis stream. Stream and group are created if they are missing. An entry that
 * has been pending for a whole lease without being renewed is claimed by another consumer.
 */
public final class RedisQueue implements JobQueue<StreamEntry> {

    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(5);

    /** Most entries that are fetched to count them. */
    private static final int MOST_COUNTED = 10_000;

    private final UnifiedJedis redis;
    private final String stream;
    private final String group;
    private final long leaseMillis;
    private final int maxAttempts;
    private final String consumer = "swell-" + UUID.randomUUID();

    /** A consumer with a lease of 30 s and five attempts. */
    public RedisQueue(UnifiedJedis redis, String stream, String group) {
        this(redis, stream, group, Duration.ofSeconds(30), 5);
    }

    /**
     * Opens no connection yet.
     *
     * @param redis a thread-safe client, such as {@code JedisPooled}; it is not closed
     * @param lease after which an entry that failed, or whose node died, is offered again; at least 5 s
     * @param maxAttempts after which an entry is copied to the stream {@code STREAM:GROUP:dead} and acknowledged
     */
    public RedisQueue(UnifiedJedis redis, String stream, String group, Duration lease, int maxAttempts) {
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least 5 s, was: " + lease);
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts must be at least 1, was: " + maxAttempts);
        }
        this.redis = redis;
        this.stream = stream;
        this.group = group;
        this.leaseMillis = lease.toMillis();
        this.maxAttempts = maxAttempts;
    }

    @Override
    public Backlog backlog() {
        int expired = expired(MOST_COUNTED).size();
        return Backlog.of(expired
                + redis.xinfoGroups(stream).stream()
                        .filter(each -> each.getName().equals(group))
                        .mapToLong(this::unread)
                        .sum());
    }

    /** Redis has no lag before version 7, or after unread entries were deleted; after a trim it may count entries that are gone. */
    private long unread(StreamGroupInfo state) {
        return state.getGroupInfo().get("lag") instanceof Long lag
                ? Math.min(lag, redis.xlen(stream))
                : redis.xrange(stream, "(" + state.getLastDeliveredId(), "+", MOST_COUNTED)
                        .size();
    }

    /** Creates the group if it is missing, also after a server has restarted without its data. */
    private List<StreamPendingEntry> expired(int most) {
        try {
            return redis.xpending(stream, group, new XPendingParams("-", "+", most).idle(leaseMillis));
        } catch (JedisDataException e) {
            rethrowUnless("NOGROUP", e);
        }
        try {
            redis.xgroupCreate(stream, group, new StreamEntryID(), true);
        } catch (JedisDataException e) {
            rethrowUnless("BUSYGROUP", e);
        }
        return List.of();
    }

    private static void rethrowUnless(String code, JedisDataException error) {
        if (!String.valueOf(error.getMessage()).startsWith(code)) {
            throw error;
        }
    }

    @Override
    public List<StreamEntry> take(int most) {
        List<StreamEntry> taken = claimExpired(most);
        if (taken.size() < most) {
            var streams = redis.xreadGroup(
                    group,
                    consumer,
                    new XReadGroupParams().count(most - taken.size()),
                    Map.of(stream, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
            if (streams != null) {
                streams.forEach(read -> taken.addAll(read.getValue()));
            }
        }
        return taken;
    }

    private List<StreamEntry> claimExpired(int most) {
        List<StreamEntry> claimed = new ArrayList<>();
        for (StreamPendingEntry pending : expired(most)) {
            for (StreamEntry entry :
                    redis.xclaim(stream, group, consumer, leaseMillis, new XClaimParams(), pending.getID())) {
                if (entry == null) { // deleted from the stream
                    redis.xack(stream, group, pending.getID());
                } else if (pending.getDeliveredTimes() >= maxAttempts) {
                    redis.xadd(stream + ":" + group + ":dead", StreamEntryID.NEW_ENTRY, entry.getFields());
                    done(entry);
                } else {
                    claimed.add(entry);
                }
            }
        }
        return claimed;
    }

    @Override
    public void renew(List<StreamEntry> running) {
        redis.xclaimJustId(
                stream,
                group,
                consumer,
                0,
                new XClaimParams(),
                running.stream().map(StreamEntry::getID).toArray(StreamEntryID[]::new));
    }

    @Override
    public void done(StreamEntry job) {
        redis.xack(stream, group, job.getID());
    }

    @Override
    public void failed(StreamEntry job, Throwable cause) {
        // stays pending, and is claimed when its lease ends
    }

    /** Ends the lease, and takes the attempt back. */
    @Override
    public void release(StreamEntry job) {
        for (StreamPendingEntry own :
                redis.xpending(stream, group, new XPendingParams(job.getID(), job.getID(), 1).consumer(consumer))) {
            XClaimParams expired = new XClaimParams().idle(leaseMillis).retryCount((int) own.getDeliveredTimes() - 1);
            redis.xclaimJustId(stream, group, consumer, 0, expired, job.getID());
        }
    }

    /** Removes the consumer from its group, unless pending entries would be lost with it. */
    @Override
    public void close() {
        if (redis.xpending(stream, group, new XPendingParams("-", "+", 1).consumer(consumer))
                .isEmpty()) {
            redis.xgroupDelConsumer(stream, group, consumer);
        }
    }
}
