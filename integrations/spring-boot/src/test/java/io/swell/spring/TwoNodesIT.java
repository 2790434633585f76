package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Two applications in JVMs of their own, with PostgreSQL behind their replicas. */
class TwoNodesIT {

    private static final int CALLERS = 12;

    public interface Orders {
        /** Returns the process that has stored it. */
        long place(int number);
    }

    @SwellDeployment("orders")
    static class StoredOrders implements Orders {
        private final JdbcTemplate database;

        StoredOrders(JdbcTemplate database) {
            this.database = database;
        }

        /** Takes a second connection after a while, so that a pool that closes too early fails it. */
        @Override
        public long place(int number) {
            database.execute("select pg_sleep(0.05)");
            database.update("insert into orders values (?)", number);
            return ProcessHandle.current().pid();
        }
    }

    @EnableAutoConfiguration
    public static class Shop {
        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Shop.class, StoredOrders.class).run(arguments);
            System.out.println("the shop is open");
        }
    }

    private final AtomicInteger sent = new AtomicInteger();
    private final Map<Long, Integer> answersByProcess = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isCalling = true;

    @Test
    void sigtermToTheControllersNodeFailsNoRequest(@TempDir Path state) throws Exception {
        assumeTrue(PostgresServer.installed().isPresent(), "needs PostgreSQL");
        PostgresServer postgres = new PostgresServer(PostgresServer.installed().orElseThrow());
        List<Integer> ports = FreePorts.several(4);
        ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        postgres.start();
        try (ForkedJvm leaving = shop(postgres, state, ports.get(0), ports.get(0), ports.get(1));
                ForkedJvm staying = shop(postgres, state, ports.get(0), ports.get(2), ports.get(3))) {
            JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(postgres.url()));
            database.execute("create table orders (number int primary key)");
            leaving.awaitLine("the shop is open", PATIENCE);
            staying.awaitLine("the shop is open", PATIENCE);
            URI server = URI.create("http://127.0.0.1:" + ports.get(3));
            await().atMost(PATIENCE)
                    .until(() -> Applications.get(server, "/-/ready").join().statusCode() == 200);
            for (int i = 0; i < CALLERS; i++) {
                callers.execute(() -> call(server));
            }
            awaitMoreAnswersOf(staying);
            awaitMoreAnswersOf(leaving);

            leaving.terminate();
            leaving.awaitExit(PATIENCE);
            awaitMoreAnswersOf(staying);
            isCalling = false;
            callers.shutdown();

            assertThat(callers.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            System.out.printf(
                    "%d requests, %d failed; by process: %s%n", sent.get(), failures.size(), answersByProcess);
            assertThat(failures).as(leaving.tail()).isEmpty();
            assertThat(database.queryForObject("select count(*) from orders", Integer.class))
                    .isEqualTo(sent.get());
        } finally {
            isCalling = false;
            callers.shutdownNow();
            postgres.remove();
        }
    }

    /** Each has room for two of four replicas, so both serve. */
    private static ForkedJvm shop(PostgresServer postgres, Path state, int seed, int port, int http) {
        return ForkedJvm.of(
                        Shop.class,
                        "--spring.main.web-application-type=none",
                        "--spring.autoconfigure.exclude=" + HibernateJpaAutoConfiguration.class.getName() + ","
                                + R2dbcAutoConfiguration.class.getName(),
                        "--spring.data.jpa.repositories.enabled=false",
                        "--spring.datasource.url=" + postgres.url(),
                        "--akka.remote.artery.canonical.port=" + port,
                        "--akka.cluster.seed-nodes=akka://shop@127.0.0.1:" + seed,
                        "--akka.cluster.failure-detector.acceptable-heartbeat-pause=1h",
                        "--akka.cluster.shutdown-after-unsuccessful-join-seed-nodes=off",
                        "--swell.cluster.state-folder=" + state,
                        "--swell.http.enabled=true",
                        "--swell.http.port=" + http,
                        "--swell.replica-host.resources.cpu=2",
                        "--swell.deployment-defaults.autoscaling.share-when-quiet=false",
                        "--swell.replica-host.max-warm-up=5s",
                        "--swell.replica-host.replacement-timeout=1s",
                        "--swell.deployments.orders.http=true",
                        "--swell.deployments.orders.replicas=4")
                .start("shop-" + port);
    }

    private void awaitMoreAnswersOf(ForkedJvm node) {
        int before = answersByProcess.getOrDefault(node.pid(), 0);
        await().atMost(PATIENCE).until(() -> answersByProcess.getOrDefault(node.pid(), 0) > before + 100);
    }

    private void call(URI server) {
        while (isCalling) {
            try {
                HttpResponse<String> answer =
                        Applications.post(server, "/orders", Integer.toString(sent.incrementAndGet()));
                if (answer.statusCode() == 200) {
                    answersByProcess.merge(Long.valueOf(answer.body().strip()), 1, Integer::sum);
                } else {
                    failures.add(answer.body());
                }
            } catch (IOException | InterruptedException e) {
                failures.add(e.toString());
            }
        }
    }
}
