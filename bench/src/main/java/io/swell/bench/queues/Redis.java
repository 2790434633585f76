package io.swell.bench.queues;

import io.swell.redis.RedisQueue;
import io.swell.testsupport.RedisServer;
import io.swell.worker.QueueWorker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/** Streams with one group, on a server that stores nothing. */
final class Redis implements QueueKind {

    private static final String GROUP = "workers";
    private static final int CONNECTIONS = 20;
    private static final Map<String, RedisClient> POOLS = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public List<Load> loads() {
        return List.of(new Load(4, 30_000), new Load(16, 50_000));
    }

    @Override
    public Server start() throws IOException {
        return new Streams(new RedisServer());
    }

    @Override
    public QueueWorker<?> worker(Queue queue, Task task) {
        return QueueWorker.of(
                new RedisQueue(pool(queue.address()), queue.name(), GROUP, Duration.ofSeconds(queue.leaseSeconds()), 5),
                entry -> task.run(job(entry)));
    }

    @Override
    public List<Rival> rivals() {
        return List.of(new Rival("hand-written loop", 0.5, Redis::loop));
    }

    /** Each thread reads an entry, runs it and acknowledges it. */
    private static Closeable loop(Queue queue, Task task) {
        RedisClient redis = pool(queue.address());
        XReadGroupParams one = new XReadGroupParams().count(1).block(100);
        Map<String, StreamEntryID> unread = Map.of(queue.name(), StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
        return Loops.start(queue.slots(), thread -> {
            var streams = redis.xreadGroup(GROUP, "loop-" + thread, one, unread);
            if (streams != null) {
                StreamEntry entry = streams.getFirst().getValue().getFirst();
                task.run(job(entry));
                redis.xack(queue.name(), GROUP, entry.getID());
            }
        });
    }

    private static long job(StreamEntry entry) {
        return Long.parseLong(entry.getFields().getOrDefault("job", ""));
    }

    private static RedisClient pool(String address) {
        return POOLS.computeIfAbsent(address, url -> {
            RedisClient pool = RedisClient.create(url);
            pool.getPool().setMaxTotal(CONNECTIONS);
            pool.getPool().setMaxIdle(CONNECTIONS);
            return pool;
        });
    }

    private record Streams(RedisServer server) implements Server {

        @Override
        public String address() {
            return "redis://127.0.0.1:" + server.port();
        }

        @Override
        public void create(Queue queue) {
            pool(address()).xgroupCreate(queue.name(), GROUP, new StreamEntryID(), true);
        }

        @Override
        public void add(Queue queue, long first, int count) {
            try (Pipeline all = pool(address()).pipelined()) {
                for (long job = first; job < first + count; job++) {
                    all.xadd(queue.name(), StreamEntryID.NEW_ENTRY, Map.of("job", Long.toString(job)));
                }
            }
        }

        @Override
        public void close() throws InterruptedException {
            pool(address()).close();
            server.kill();
        }
    }
}
