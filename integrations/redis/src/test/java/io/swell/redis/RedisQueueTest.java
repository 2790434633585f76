package io.swell.redis;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static redis.clients.jedis.util.SafeEncoder.encode;

import io.swell.testsupport.RedisServer;
import io.swell.worker.Backoff;
import io.swell.worker.QueueListener;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.XAddParams;
import redis.clients.jedis.params.XClaimParams;
import redis.clients.jedis.params.XPendingParams;
import redis.clients.jedis.providers.PooledConnectionProvider;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.util.Pool;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;

@Timeout(120)
@EnabledIf(value = "io.swell.testsupport.RedisServer#isInstalled", disabledReason = "redis-server is not installed")
@SuppressWarnings("deprecation") // it also runs with Jedis 6
class RedisQueueTest {

    private static final Duration LEASE = Duration.ofHours(1);
    private static final String DEAD = "jobs:workers:dead";

    @SuppressWarnings("NullAway.Init")
    private static RedisServer server;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final IOException failure = new IOException("no image");
    private final HostAndPort address = new HostAndPort("127.0.0.1", server.port());
    private final UnifiedJedis redis = closing(pooled(address, settings().build()));
    private final RedisQueue queue = queue(redis);
    private final RedisQueue other = queue(redis);

    @BeforeAll
    static void start() throws IOException {
        server = new RedisServer();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.kill();
    }

    @BeforeEach
    void addThreeJobs() {
        redis.flushAll();
        add(1, 3, "");
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void tellsTheAgeOfTheFirstUnreadEntryIfItsIdIsATime() {
        long added = System.currentTimeMillis() - Duration.ofMinutes(150).toMillis();
        redis.xadd("jobs", new StreamEntryID(added), Map.of("job", "old"));
        assertThat(queue.backlog().oldest()).isEmpty();

        assertThat(queue.dueSince(queue.take(3).get(0))).isEmpty();
        assertThat(queue.backlog().oldest().map(Duration::toHours)).hasValue(2L);
        assertThat(queue.dueSince(queue.take(1).get(0))).hasValue(Instant.ofEpochMilli(added));
    }

    @Test
    void givesEachJobToOneConsumer() {
        assertThat(queue.backlog().waiting()).isEqualTo(3);
        assertThat(ids(queue.take(2))).containsExactly(1L, 2L);
        assertThat(ids(other.take(2))).containsExactly(3L);
        assertThat(queue.backlog().waiting()).isZero();
    }

    @Test
    void offersAJobAgainThatIsNeitherDoneNorRenewed() {
        List<StreamEntry> jobs = queue.take(3);
        queue.done(jobs.get(0));
        endLeases();

        assertThat(queue.renewLeases(List.of(jobs.get(1)))).isEmpty();
        assertThat(other.backlog().waiting()).isEqualTo(1);
        assertThat(ids(other.take(3))).containsExactly(3L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFormerOwnerChangesNothingAndLearnsOfItsLoss(boolean hasClaimedThemItself) {
        List<StreamEntry> old = queue.take(3);
        endLeases();
        RedisQueue owner = hasClaimedThemItself ? queue : other;
        List<StreamEntry> claimed = next(owner, 3);

        assertThat(queue.renewLeases(old)).isEqualTo(old);
        queue.done(old.get(0));
        queue.failed(old.get(1), failure);
        queue.release(old.get(2));

        assertThat(redis.xpending("jobs", "workers").getConsumerMessageCount().values())
                .containsExactly(3L);
        assertThat(owner.renewLeases(claimed)).isEmpty();
    }

    @Test
    void aJobKeepsItsLeaseIfItsEntryIsTrimmed() {
        List<StreamEntry> jobs = queue.take(3);
        redis.xtrim("jobs", 0, false);

        assertThat(queue.renewLeases(jobs)).isEmpty();
        assertThat(queue.renewLeases(jobs)).isEmpty();
    }

    @Test
    void renewsAndAcknowledgesWhileJobsHoldAllConnections() {
        List<StreamEntry> jobs = queue.take(3);
        endLeases();
        List<Pipeline> held = new ArrayList<>();
        while (held.size() < pool().getMaxTotal()) {
            held.add(new Pipeline((Connection) pool().getResource(), true));
        }

        queue.renewLeases(jobs.subList(0, 2));
        queue.done(jobs.get(2));

        held.forEach(Pipeline::close);
        assertThat(other.take(3)).isEmpty();
    }

    @Test
    void aReleasedJobOutlivesItsConsumerAndLosesNoAttempt() {
        queue.take(2);
        for (int i = 0; i < 3; i++) {
            queue.release(next(queue, 1).get(0));
        }
        queue.close();

        assertThat(ids(other.take(1))).containsExactly(3L);
    }

    @Test
    void aFailedJobWaitsForItsBackoffInsteadOfItsLease() {
        RedisQueue slow = closing(queue.withBackoff(new Backoff(Duration.ofDays(1), Duration.ofDays(1))));
        RedisQueue quick = closing(queue.withBackoff(new Backoff(Duration.ofMillis(1), Duration.ofMillis(1))));
        slow.failed(slow.take(1).get(0), failure);
        endLeases();
        quick.failed(quick.take(2).get(0), failure);

        await().atMost(1, MINUTES).until(() -> other.backlog().waiting() == 1);
        assertThat(ids(other.take(3))).containsExactly(2L);
    }

    @Test
    void manyFailedJobsNeedFewConsumers() {
        add(4, 500, "");
        RedisQueue slow = closing(queue.withBackoff(new Backoff(Duration.ofDays(1), Duration.ofDays(1))));
        slow.take(500).forEach(job -> slow.failed(job, failure));

        assertThat(redis.xpending("jobs", "workers").getConsumerMessageCount()).hasSizeBetween(2, 12);
        assertThat(other.backlog().waiting()).isZero();
    }

    @Test
    void jobsAreDeadWithTheirBytesIdAndReason() {
        byte[] binary = {-1, -128, 1};
        redis.flushAll();
        redis.xadd(encode("jobs"), XAddParams.xAddParams().id(id(1)), Map.of(encode("body"), binary));
        add(2, 2, "");
        queue.take(2);
        endLeases();
        queue.failed(next(queue, 2).get(0), failure);
        endLeases();

        assertThat(other.take(2)).isEmpty();
        assertThat(other.backlog().dead()).isEqualTo(2);
        assertThat(redis.xpending("jobs", "workers").getTotal()).isZero();
        assertThat(redis.xrange(DEAD, "-", "+"))
                .extracting(entry -> entry.getFields().get("swell-id") + " "
                        + entry.getFields().get("swell-error"))
                .containsExactly(
                        "1-0 java.io.IOException: no image",
                        "2-0 attempt 2 ended without a result: its node died or lost the lease");
        List<?> first =
                (List<?>) redis.xrange(encode(DEAD), encode("-"), encode("+")).get(0);
        assertThat(((List<?>) first.get(1)).get(1)).isEqualTo(binary);
    }

    @Test
    void continuesFromStoredRetriesAndDeadJobs() {
        queue.take(3);
        redis.xack("jobs", "workers", id(1));
        redis.xadd(DEAD, StreamEntryID.NEW_ENTRY, Map.of("job", "1", "swell-id", "1-0", "swell-error", "no image"));
        redis.xclaim(
                "jobs",
                "workers",
                "swell-retry-1024",
                0,
                XClaimParams.xClaimParams().retryCount(1),
                id(2));
        redis.xclaim(
                "jobs",
                "workers",
                "swell-retry-9000000000000",
                0,
                XClaimParams.xClaimParams().retryCount(1),
                id(3));

        assertThat(other.take(3)).extracting(StreamEntry::getID).containsExactly(id(2));
        assertThat(other.retryDead()).isEqualTo(1);
        assertThat(other.take(3)).extracting(StreamEntry::getID).containsExactly(id(1));
    }

    @Test
    void deadJobsRunAgainAndAreAddedAnewOnlyIfTheyAreGone() {
        RedisQueue once = closing(new RedisQueue(redis, "jobs", "workers", LEASE, 1));
        once.take(3).subList(0, 2).forEach(job -> once.failed(job, failure));
        redis.xdel("jobs", id(2));
        redis.xadd(DEAD, StreamEntryID.NEW_ENTRY, Map.of("job", "of version 0.2"));

        assertThat(queue.retryDead()).isEqualTo(3);

        List<StreamEntry> again =
                closing(new RedisQueue(redis, "jobs", "workers", LEASE, 1)).take(5);
        assertThat(again)
                .extracting(StreamEntry::getFields)
                .containsExactly(Map.of("job", "1"), Map.of("job", "2"), Map.of("job", "of version 0.2"));
        assertThat(again.get(0).getID()).isEqualTo(id(1));
        assertThat(queue.backlog().dead()).isZero();
    }

    @Test
    void forgetsAPendingEntryThatWasDeleted() {
        queue.take(3);
        endLeases();
        redis.xdel("jobs", id(2));

        assertThat(ids(other.take(3))).containsExactly(1L, 3L);
        assertThat(redis.xpending("jobs", "workers").getTotal()).isEqualTo(2);
    }

    @Test
    void countsNoEntriesThatWereTrimmedOrDeleted() {
        add(4, 3_000, "");
        queue.doneAll(queue.take(10));
        redis.xtrim("jobs", 2_500, false);
        assertThat(queue.backlog().waiting()).isEqualTo(2_500);

        queue.doneAll(queue.take(1_200));
        assertThat(queue.backlog().waiting()).isEqualTo(1_300);

        redis.xdel("jobs", id(2_999));
        assertThat(queue.backlog().waiting()).isEqualTo(1_299);

        queue.doneAll(queue.take(1_299));
        assertThat(queue.backlog().waiting()).isZero();
    }

    @Test
    void countsWithoutFetchingEntries() {
        add(4, 200, "x".repeat(20_000));
        queue.take(1);
        redis.xdel("jobs", id(100));
        long before = statistic("total_net_output_bytes");

        assertThat(queue.backlog().waiting()).isEqualTo(198);
        assertThat(statistic("total_net_output_bytes") - before).isLessThan(20_000);
    }

    @Test
    void removesItsOwnUnusedConsumersAndNoOthers() {
        queue.take(1);
        redis.xgroupCreateConsumer("jobs", "workers", "billing");
        redis.xgroupCreateConsumer("jobs", "workers", "swell-0a1b2c3d-0000-4000-8000-000000000000");
        StreamBacklog withShortLease = new StreamBacklog(new Group(RedisLink.through(redis), "jobs", "workers"), 1);

        await().atMost(1, MINUTES).untilAsserted(() -> {
            withShortLease.read();
            assertThat(redis.xinfoConsumers2("jobs", "workers"))
                    .extracting(consumer -> consumer.getName() + " " + consumer.getPending())
                    .hasSize(2)
                    .contains("billing 0")
                    .anyMatch(consumer -> consumer.endsWith(" 1"));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleReplicaWaitsAtTheServer(boolean usesResp3) throws Exception {
        RedisQueue idle = queue(closing(pooled(
                address,
                settings().protocol(usesResp3 ? RedisProtocol.RESP3 : null).build())));
        idle.start(QueueListener.none());
        idle.doneAll(idle.take(3));
        CompletableFuture<List<StreamEntry>> taken = CompletableFuture.supplyAsync(() -> next(idle, 3));
        await().atMost(1, MINUTES).until(() -> statistic("blocked_clients") == 1);

        add(4, 4, "");

        assertThat(ids(taken.get())).containsExactly(4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usesTheDatabaseAndPrefixOfTheClient(boolean isPooled) {
        DefaultJedisClientConfig second = settings().database(2).build();
        UnifiedJedis client = closing(
                isPooled
                        ? pooled(address, second)
                        : new UnifiedJedis(new PooledConnectionProvider(address, second), 1, LEASE));
        client.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("app:"));
        client.xadd("jobs", id(7), Map.of("job", "7"));
        RedisQueue once = closing(new RedisQueue(client, "jobs", "workers", LEASE, 1));
        once.start(QueueListener.none());

        once.failed(once.take(3).get(0), failure);

        assertThat(client.xlen(DEAD)).isEqualTo(1);
        assertThat(once.backlog().dead()).isEqualTo(1);
    }

    @Test
    void refusesAKeyThatIsNoStream() {
        redis.lpush(DEAD, "x");

        assertThatThrownBy(() -> queue.take(1)).hasMessage("the key " + DEAD + " must be a stream, was: list");
        assertThat(redis.xinfoGroups("jobs")).isEmpty();
    }

    @Test
    void goesOnAfterTheServerHasRestartedWithoutItsData() throws Exception {
        StreamEntry old = queue.take(1).get(0);
        server.kill();
        assertThatThrownBy(queue::backlog).isInstanceOf(JedisException.class);
        server.startAgain();
        pool().clear();
        queue.done(old);
        add(1, 3, "");

        await().atMost(1, MINUTES).ignoreExceptions().until(() -> queue.take(3).size() == 3);
    }

    private static DefaultJedisClientConfig.Builder settings() {
        return DefaultJedisClientConfig.builder().timeoutMillis(60_000);
    }

    private <T extends AutoCloseable> T closing(T resource) {
        open.add(0, resource);
        return resource;
    }

    /** With two attempts. */
    private RedisQueue queue(UnifiedJedis client) {
        return closing(new RedisQueue(client, "jobs", "workers", LEASE, 2));
    }

    /** A consumer does not look for ended leases at each take. */
    private static List<StreamEntry> next(RedisQueue consumer, int most) {
        return await().atMost(1, MINUTES).until(() -> consumer.take(most), jobs -> !jobs.isEmpty());
    }

    private void add(int first, int last, String padding) {
        try (Pipeline all = new Pipeline((Connection) pool().getResource(), true)) {
            for (int job = first; job <= last; job++) {
                all.xadd("jobs", id(job), Map.of("job", job + padding));
            }
        }
    }

    private void endLeases() {
        XClaimParams old = new XClaimParams().idle(2 * LEASE.toMillis());
        redis.xpending("jobs", "workers", new XPendingParams("-", "+", 100))
                .forEach(each -> redis.xclaimJustId("jobs", "workers", each.getConsumerName(), 0, old, each.getID()));
    }

    private long statistic(String name) {
        return encode((byte[]) redis.sendCommand(Protocol.Command.INFO))
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1)))
                .sum();
    }

    private static List<Long> ids(List<StreamEntry> jobs) {
        return jobs.stream().map(job -> job.getID().getTime()).toList();
    }

    private static StreamEntryID id(int job) {
        return new StreamEntryID(job, 0);
    }

    /** The usual client of the Jedis on the class path. */
    private static UnifiedJedis pooled(HostAndPort address, JedisClientConfig config) {
        try {
            if (UnifiedJedis.class.getResource("RedisClient.class") == null) {
                return Class.forName("redis.clients.jedis.JedisPooled")
                        .asSubclass(UnifiedJedis.class)
                        .getConstructor(HostAndPort.class, JedisClientConfig.class)
                        .newInstance(address, config);
            }
            Object builder = Class.forName("redis.clients.jedis.RedisClient")
                    .getMethod("builder")
                    .invoke(null);
            builder.getClass().getMethod("hostAndPort", HostAndPort.class).invoke(builder, address);
            builder.getClass()
                    .getMethod("clientConfig", JedisClientConfig.class)
                    .invoke(builder, config);
            return (UnifiedJedis) builder.getClass().getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create a client", e);
        }
    }

    private Pool<?> pool() {
        return Objects.requireNonNull(RedisLink.poolOf(redis));
    }
}
