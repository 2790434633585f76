package io.swell.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.swell.testsupport.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.XClaimParams;
import redis.clients.jedis.resps.StreamEntry;

@EnabledIf(value = "isInstalled", disabledReason = "redis-server is not installed, so RedisQueue is not tested")
class RedisQueueTest {

    private static final Duration LEASE = Duration.ofHours(1);

    private final int port = FreePorts.one();
    private final JedisPooled redis = new JedisPooled(
            new HostAndPort("127.0.0.1", port),
            DefaultJedisClientConfig.builder().timeoutMillis(60_000).build());
    private final RedisQueue queue = new RedisQueue(redis, "jobs", "workers", LEASE, 2);
    private final RedisQueue other = new RedisQueue(redis, "jobs", "workers", LEASE, 2);
    private Process server;

    static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "redis-server")));
    }

    @BeforeEach
    void startWithThreeJobs() throws IOException {
        server = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(redis::ping);
        for (int job = 1; job <= 3; job++) {
            redis.xadd("jobs", id(job), Map.of("job", "" + job));
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        redis.close();
        server.destroyForcibly().waitFor();
    }

    @Test
    void givesEachJobToOneConsumer() {
        assertThat(queue.backlog().waiting()).isEqualTo(3);
        assertThat(queue.take(2)).extracting(StreamEntry::getID).containsExactly(id(1), id(2));
        assertThat(other.take(2)).extracting(StreamEntry::getID).containsExactly(id(3));
        assertThat(queue.backlog().waiting()).isZero();
    }

    @Test
    void offersAJobAgainThatIsNeitherDoneNorRenewed() {
        List<StreamEntry> jobs = queue.take(3);
        queue.done(jobs.get(0));
        endLeases();
        queue.renew(List.of(jobs.get(1)));

        assertThat(other.backlog().waiting()).isEqualTo(1);
        assertThat(other.take(3)).extracting(StreamEntry::getID).containsExactly(id(3));
    }

    @Test
    void aReleasedJobOutlivesItsConsumerAndLosesNoAttempt() {
        for (int i = 0; i < 3; i++) {
            queue.release(queue.take(1).get(0));
        }
        queue.close();

        assertThat(other.take(1)).extracting(StreamEntry::getID).containsExactly(id(1));
    }

    @Test
    void setsAJobAsideAfterItsLastAttempt() {
        for (int attempt = 0; attempt < 2; attempt++) {
            queue.take(1);
            endLeases();
        }

        assertThat(queue.take(1)).extracting(StreamEntry::getID).containsExactly(id(2));
        assertThat(redis.xrange("jobs:workers:dead", "-", "+"))
                .extracting(StreamEntry::getFields)
                .containsExactly(Map.of("job", "1"));
    }

    @Test
    void countsTheBacklogAfterAnEntryWasDeleted() {
        queue.take(1);
        redis.xdel("jobs", id(2));

        assertThat(queue.backlog().waiting()).isEqualTo(1);
    }

    @Test
    void goesOnAfterTheServerHasRestartedWithoutItsData() throws Exception {
        queue.take(1);
        server.destroyForcibly().waitFor();
        assertThatThrownBy(queue::backlog).isInstanceOf(JedisException.class);
        startWithThreeJobs();

        assertThat(queue.take(3)).hasSize(3);
    }

    private void endLeases() {
        redis.xclaimJustId(
                "jobs", "workers", "dead", 0, new XClaimParams().idle(2 * LEASE.toMillis()), id(1), id(2), id(3));
    }

    private static StreamEntryID id(int job) {
        return new StreamEntryID(job, 0);
    }
}
