package io.swell.redis;

import static io.swell.redis.Group.number;
import static io.swell.redis.Group.text;

import io.swell.shared.text.Failures;
import io.swell.worker.Backlog;
import io.swell.worker.Backoff;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.util.SafeEncoder;

/**
 * One consumer in a group of a Redis stream. Stream and group are created if they are missing. An entry that has been pending for a
 * whole lease without being renewed is claimed by another consumer. Needs Redis 6.2 or newer, or Valkey, and the right to run
 * scripts.
 */
public final class RedisQueue implements JobQueue<StreamEntry> {

    /** An entry in one attempt. The lease belongs to that attempt, since the same consumer may claim the entry again. */
    private static final class Delivery extends StreamEntry {

        private static final long serialVersionUID = 1;

        private final long attempt;
        private volatile long confirmedNanos = System.nanoTime();

        Delivery(StreamEntryID id, Map<String, String> fields, long attempt) {
            super(id, fields);
            this.attempt = attempt;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(RedisQueue.class);
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(5);
    private static final int MOST_ACKNOWLEDGED = 1_000;

    /** Also the delay of a retry at an idle replica. */
    private static final int BLOCK_MILLIS = 500;

    /** A search for retries and expired leases that finds few is followed by a pause so many times as long, of at most a second. */
    private static final int SEARCH_PAUSE = 20;

    /** September 2001, in milliseconds. */
    private static final long EARLIEST_TIME = 1_000_000_000_000L;

    private final UnifiedJedis redis;
    private final Duration lease;
    private final int maxAttempts;
    private final Backoff backoff;
    private final String consumer = "swell-" + UUID.randomUUID();

    private final Group group;
    /** Has its own link, which blocks. */
    private final Group reader;

    private final StreamBacklog backlog;

    private volatile @Nullable QueueListener<StreamEntry> listener;
    private volatile boolean isChecked;
    private volatile boolean hasTaken;
    private volatile long nextSearchNanos = System.nanoTime();

    /** A consumer with a lease of 30 s and five attempts. */
    public RedisQueue(UnifiedJedis redis, String stream, String group) {
        this(redis, stream, group, Duration.ofSeconds(30), 5);
    }

    /**
     * Opens no connection yet.
     *
     * @param redis a thread-safe client; it is not closed. With a {@code RedisClient} or {@code JedisPooled}, a replica opens two connections beside the
     *     pool, for leases and for blocking reads. Other clients are shared with the jobs, and polled
     * @param lease after which an entry whose node died is offered again; at least 5 s
     * @param maxAttempts after which an entry is copied to the stream {@code STREAM:GROUP:dead} and acknowledged
     */
    public RedisQueue(UnifiedJedis redis, String stream, String group, Duration lease, int maxAttempts) {
        this(redis, new Group(RedisLink.beside(redis), stream, group), lease, maxAttempts, Backoff.DEFAULT);
    }

    private RedisQueue(UnifiedJedis redis, Group group, Duration lease, int maxAttempts, Backoff backoff) {
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least 5 s, was: " + lease);
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts must be at least 1, was: " + maxAttempts);
        }
        this.redis = redis;
        this.lease = lease;
        this.maxAttempts = maxAttempts;
        this.backoff = backoff;
        this.group = group;
        this.reader = groupWith(RedisLink.beside(redis));
        this.backlog = new StreamBacklog(group, lease.toMillis());
    }

    private Group groupWith(RedisLink link) {
        return new Group(link, group.stream(), group.name());
    }

    /** A new consumer with other pauses before retries. */
    public RedisQueue withBackoff(Backoff backoff) {
        return new RedisQueue(redis, groupWith(RedisLink.beside(redis)), lease, maxAttempts, backoff);
    }

    /**
     * Runs the group's dead entries again, with all attempts, and returns their number. One that is no longer in the stream is added
     * anew, so that other groups get it too. May be called in any process.
     */
    public long retryDead() {
        return new DeadEntries(groupWith(RedisLink.through(redis))).retryAll();
    }

    /** Leaves the check of the server to the first take, so that the replica recovers when the fault is mended. */
    @Override
    public void start(QueueListener<StreamEntry> listener) {
        this.listener = listener;
    }

    private void check() {
        if (!isChecked) {
            group.check();
            isChecked = true;
        }
    }

    @Override
    public String nameOf(StreamEntry job) {
        return group.stream() + "/" + job.getID();
    }

    /** An id says nothing about a retry, and one that the producer has chosen need not be a time. */
    @Override
    public Optional<Instant> dueSince(StreamEntry job) {
        long millis = job.getID().getTime();
        return attempt(job) == 1 && millis > EARLIEST_TIME
                ? Optional.of(Instant.ofEpochMilli(millis))
                : Optional.empty();
    }

    @Override
    public Backlog backlog() {
        check();
        return backlog.read();
    }

    @Override
    public List<StreamEntry> take(int most) {
        check();
        hasTaken = true;
        List<StreamEntry> taken = System.nanoTime() - nextSearchNanos >= 0 ? claim(most) : new ArrayList<>();
        QueueListener<StreamEntry> replica = listener;
        if (taken.isEmpty() && replica != null && reader.link().isOwn()) {
            taken.addAll(read(most, true));
            if (taken.isEmpty()) {
                replica.jobsAvailable(); // block again without a pause
            }
        } else if (taken.isEmpty()) {
            taken.addAll(read(most, false));
        } else if (taken.size() < most) {
            try {
                taken.addAll(read(most - taken.size(), false));
            } catch (JedisException e) {
                LOG.debug("The next take reports this. cause={}", Failures.rootCause(e));
            }
        }
        return taken;
    }

    private List<StreamEntry> read(int most, boolean blocks) {
        String key = reader.link().key(reader.stream());
        var streams = reader.existing(() -> reader.link()
                .call(link -> blocks
                        ? link.executeCommand(blockingRead(key, most))
                        : link.xreadGroup(
                                group.name(),
                                consumer,
                                new XReadGroupParams().count(most),
                                Map.of(key, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY))));
        return Stream.ofNullable(streams)
                .flatMap(List::stream)
                .flatMap(stream -> stream.getValue().stream())
                .<StreamEntry>map(entry -> new Delivery(entry.getID(), entry.getFields(), 1))
                .toList();
    }

    /** Jedis's own command would turn the socket's timeout off, and wait for ever for a server that has gone. */
    private CommandObject<List<Map.Entry<String, List<StreamEntry>>>> blockingRead(String key, int most) {
        return new CommandObject<>(
                new CommandArguments(Protocol.Command.XREADGROUP)
                        .addObjects(
                                "GROUP",
                                group.name(),
                                consumer,
                                "COUNT",
                                most,
                                "BLOCK",
                                BLOCK_MILLIS,
                                "STREAMS",
                                key,
                                ">"),
                BuilderFactory.STREAM_READ_RESPONSE);
    }

    /** Takes retries that are due, and entries whose lease has ended. */
    private List<StreamEntry> claim(int most) {
        long begun = System.nanoTime();
        List<?> claimed = group.list(Scripts.CLAIM, consumer, lease.toMillis(), most);
        if (claimed.size() < most) {
            long now = System.nanoTime();
            nextSearchNanos = now + Math.min(SEARCH_PAUSE * (now - begun), TimeUnit.SECONDS.toNanos(1));
        }
        List<StreamEntry> taken = new ArrayList<>();
        for (Object each : claimed) {
            List<?> entry = (List<?>) each;
            List<?> fields = (List<?>) entry.get(2);
            Delivery job =
                    new Delivery(new StreamEntryID(text(entry.getFirst())), strings(fields), number(entry.get(1)));
            if (fields.isEmpty()) {
                LOG.warn(
                        "An entry was trimmed or deleted before it was done. Trim the stream less. job={}",
                        nameOf(job));
            } else if (job.attempt > maxAttempts) {
                giveUpAfterCrash(job, fields);
            } else {
                taken.add(job);
            }
        }
        return taken;
    }

    private static Map<String, String> strings(List<?> fields) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i += 2) {
            map.put(text(fields.get(i)), text(fields.get(i + 1)));
        }
        return map;
    }

    private void giveUpAfterCrash(Delivery job, List<?> fields) {
        try {
            giveUp(job, fields, "attempt " + maxAttempts + " ended without a result: its node died or lost the lease");
            LOG.warn(
                    "A job has no attempt left and is dead. Remove the cause, then call retryDead(). job={}",
                    nameOf(job));
        } catch (JedisException e) {
            LOG.warn(
                    "Cannot store a dead job; trying again after a lease. job={} cause={}",
                    nameOf(job),
                    Failures.rootCause(e));
        }
    }

    /** Two steps, since in a cluster the two streams may be on different servers. A crash between them makes a second copy. */
    private void giveUp(StreamEntry job, List<?> fields, String error) {
        new DeadEntries(group).add(job.getID(), fields, error);
        done(job);
    }

    @Override
    public void renew(List<StreamEntry> running) {
        renewLeases(running);
    }

    @Override
    public List<StreamEntry> renewLeases(List<StreamEntry> running) {
        List<?> ownership = group.list(Scripts.RENEW, withAttempts(running));
        List<StreamEntry> lost = new ArrayList<>();
        long now = System.nanoTime();
        for (int i = 0; i < running.size(); i++) {
            Delivery job = running.get(i) instanceof Delivery delivery ? delivery : null;
            // An entry that is gone within the lease was trimmed, or acknowledged by its job. Later, another consumer
            // may have done it.
            boolean isLate = job != null && now - job.confirmedNanos > lease.toNanos();
            if (number(ownership.get(i)) == 0 || (number(ownership.get(i)) < 0 && isLate)) {
                lost.add(running.get(i));
            } else if (job != null) {
                job.confirmedNanos = now;
            }
        }
        return lost;
    }

    @Override
    public void done(StreamEntry job) {
        doneAll(List.of(job));
    }

    @Override
    public int acknowledgementBatchSize() {
        return MOST_ACKNOWLEDGED;
    }

    @Override
    public void doneAll(List<StreamEntry> jobs) {
        group.run(Scripts.ACKNOWLEDGE, withAttempts(jobs));
    }

    @Override
    public void failed(StreamEntry job, Throwable cause) {
        long pause = backoff.after(attempt(job)).toMillis();
        List<?> last = group.list(Scripts.FAIL, consumer, job.getID(), attempt(job), maxAttempts, pause);
        if (!last.isEmpty()) {
            List<?> fields = (List<?>) last.getFirst();
            giveUp(job, fields.isEmpty() ? bytes(job.getFields()) : fields, cause.toString());
        }
    }

    private static List<byte[]> bytes(Map<String, String> fields) {
        return fields.entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .map(SafeEncoder::encode)
                .toList();
    }

    /** Ends the lease, and takes the attempt back. */
    @Override
    public void release(StreamEntry job) {
        group.run(Scripts.RELEASE, consumer, job.getID(), attempt(job));
    }

    /** Removes the consumer from its group, unless pending entries would be lost with it. */
    @Override
    public void close() {
        try {
            if (hasTaken) {
                group.run(Scripts.LEAVE, consumer);
            }
        } finally {
            group.link().close();
            reader.link().close();
        }
    }

    private Object[] withAttempts(List<StreamEntry> jobs) {
        List<Object> arguments = new ArrayList<>(List.of(consumer));
        for (StreamEntry job : jobs) {
            arguments.add(job.getID());
            arguments.add(attempt(job));
        }
        return arguments.toArray();
    }

    /** 0 for an entry that the program has made itself. */
    private static long attempt(StreamEntry job) {
        return job instanceof Delivery delivery ? delivery.attempt : 0;
    }
}
