package io.swell.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.RedisServer;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;

/** Workers in JVMs of their own are frozen and killed while they run a job. */
@EnabledIf(value = "io.swell.testsupport.RedisServer#isInstalled", disabledReason = "redis-server is not installed")
class WorkerFaultsIT {

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration LEASE = Duration.ofSeconds(5);

    /** A cluster of its own with one slot. A job whose field {@code hangs-on} names this node runs until it is interrupted. */
    static final class Node {

        public static void main(String[] args) {
            RedisClient redis = RedisClient.create(args[0]);
            Swell.node(ConfigFactory.parseString("""
                            akka.remote.artery.canonical.port = 0
                            swell { cluster.state-folder = null, management.enabled = false }
                            swell.deployments.jobs { replicas = 1, max-ongoing-requests = 1 }
                            """))
                    .worker(
                            "jobs",
                            _ -> QueueWorker.of(
                                    new RedisQueue(redis, "jobs", "workers", LEASE, 5),
                                    job -> run(job.getFields(), args[1])))
                    .start();
        }

        private static void run(Map<String, String> job, String node) throws InterruptedException {
            System.out.println("begun " + job.get("name"));
            try {
                new CountDownLatch(node.equals(job.get("hangs-on")) ? 1 : 0).await();
            } finally {
                System.out.println("ended " + job.get("name"));
            }
        }
    }

    @Test
    void theJobOfAFrozenOrKilledNodeRunsOnAnother() throws Exception {
        RedisServer server = new RedisServer();
        String url = "redis://127.0.0.1:" + server.port();
        try (RedisClient redis = RedisClient.create(url);
                ForkedJvm first = ForkedJvm.of(Node.class, url, "first").start("first")) {
            add(redis, "frozen", "first");
            first.awaitLine("begun frozen", LONG);
            first.freeze();
            try (ForkedJvm second = ForkedJvm.of(Node.class, url, "second").start("second")) {
                second.awaitLine("ended frozen", LONG);
                add(redis, "killed", "second");
                second.awaitLine("begun killed", LONG);

                first.thaw();
                first.awaitLine("ended frozen", LONG); // it has lost its lease, and is interrupted
                second.kill();
                first.awaitLine("ended killed", LONG);

                await().atMost(LONG)
                        .until(() -> redis.xpending("jobs", "workers").getTotal() == 0);
                assertThat(redis.exists("jobs:workers:dead")).isFalse();
                assertThat(List.of(first, second))
                        .allSatisfy(node -> assertThat(node.output().all())
                                .filteredOn(line -> line.startsWith("begun "))
                                .containsExactly("begun frozen", "begun killed"));
            }
        } finally {
            server.kill();
        }
    }

    private static void add(RedisClient redis, String name, String hangsOn) {
        redis.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("name", name, "hangs-on", hangsOn));
    }
}
