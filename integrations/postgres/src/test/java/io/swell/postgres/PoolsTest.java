package io.swell.postgres;

import static io.swell.postgres.Jobs.job;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.swell.postgres.PostgresQueue.Job;
import io.swell.testsupport.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class PoolsTest extends WithPostgres {

    enum Pool {
        HIKARI,
        TOMCAT,
        DBCP2
    }

    /** With the settings that are hardest for a queue: no auto-commit, serializable, and cached statements. */
    private DataSource pool(Pool kind, String url, int size) {
        return switch (kind) {
            case HIKARI -> {
                HikariDataSource pool = closing(new HikariDataSource());
                pool.setJdbcUrl(url);
                pool.setMaximumPoolSize(size);
                pool.setAutoCommit(false);
                pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
                yield pool;
            }
            case TOMCAT -> {
                var pool = new org.apache.tomcat.jdbc.pool.DataSource();
                pool.setDriverClassName("org.postgresql.Driver");
                pool.setUrl(url);
                pool.setInitialSize(size);
                pool.setMinIdle(size);
                pool.setMaxIdle(size);
                pool.setMaxActive(size);
                pool.setDefaultAutoCommit(false);
                pool.setDefaultTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                pool.setJdbcInterceptors("ConnectionState;StatementFinalizer;StatementCache");
                closing(() -> pool.close(true));
                yield pool;
            }
            case DBCP2 -> {
                BasicDataSource pool = closing(new BasicDataSource());
                pool.setUrl(url);
                pool.setMaxTotal(size);
                pool.setDefaultAutoCommit(false);
                pool.setDefaultTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                pool.setPoolPreparedStatements(true);
                yield pool;
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void connectionsGoBackAsTheyCame(Pool kind) throws Exception {
        DataSource pool = pool(kind, server.url(), 2);
        List<String> before = stateOfBoth(pool);
        try (PostgresQueue queue = new PostgresQueue(pool, "jobs")) {
            Semaphore wakeUps = wakeUps(queue);
            queue.take(1);
            add(2);
            assertThat(wakeUps.tryAcquire(1, MINUTES)).isTrue();
            List<Job> jobs = queue.take(2);
            Connection job = connect();
            sql(job, "BEGIN; SELECT FROM jobs WHERE id = 2 FOR UPDATE");
            queue.renewLeases(jobs);
            queue.done(job(1, 1));
            queue.backlog();
        }

        assertThat(stateOfBoth(pool)).isEqualTo(before);
        assertThat(sql("SELECT id FROM jobs WHERE done_at IS NOT NULL")).containsExactly("1");
    }

    private static List<String> stateOfBoth(DataSource pool) throws SQLException {
        List<String> state = new ArrayList<>();
        try (Connection one = pool.getConnection();
                Connection two = pool.getConnection()) {
            for (Connection each : List.of(one, two)) {
                state.add(each.getAutoCommit() + " " + each.getNetworkTimeout());
                state.addAll(sql(each, "SELECT name || setting FROM pg_settings"));
                state.addAll(sql(each, "SELECT pg_listening_channels()"));
                state.addAll(sql(each, "SELECT objid FROM pg_locks WHERE locktype = 'advisory'"));
                each.rollback();
            }
        }
        return state;
    }

    @ParameterizedTest
    @EnumSource
    void renewsWhileJobsHoldAllOtherConnections(Pool kind) throws SQLException {
        DataSource pool = pool(kind, server.url(), 3);
        add(3);
        List<PostgresQueue> replicas = List.of(queue(pool), queue(pool), queue(pool));
        for (PostgresQueue replica : replicas) {
            replica.take(1);
        }
        closing(pool.getConnection());
        closing(pool.getConnection());
        endLeases();

        for (int i = 0; i < 3; i++) {
            assertThat(replicas.get(i).renewLeases(List.of(job(i + 1, 1)))).isEmpty();
        }
        assertThat(sql("SELECT id FROM jobs WHERE run_at < now()")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void leavesTheOnlyConnectionOfAPoolToTheJobs(Pool kind) throws SQLException {
        DataSource pool = pool(kind, server.url(), 1);
        add(1);
        PostgresQueue queue = queue(pool);

        assertThat(queue.renewLeases(queue.take(1))).isEmpty();
        assertThat(sql(closing(pool.getConnection()), "SELECT attempts FROM jobs"))
                .containsExactly("1");
    }

    @Test
    void neverCommitsWhatTheProgramLeftUncommitted() throws SQLException {
        DataSource pool = pool(Pool.TOMCAT, server.url(), 1);
        try (Connection careless = pool.getConnection()) {
            sql(careless, "INSERT INTO jobs DEFAULT VALUES");
        }

        assertThat(queue(pool).take(1)).isEmpty();
        assertThat(sql("SELECT id FROM jobs")).isEmpty();
    }

    @Test
    void keepsTheSchemaThatHikariSetsInAnOpenTransaction() throws SQLException {
        add(1);
        sql("CREATE SCHEMA app; ALTER TABLE jobs SET SCHEMA app");
        closing(() -> sql("DROP SCHEMA app CASCADE"));
        HikariDataSource pool = (HikariDataSource) pool(Pool.HIKARI, server.url(), 2);
        pool.setSchema("app");

        assertThat(queue(pool).take(1)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "&preferQueryMode=simple", "&autosave=always&stringtype=unspecified&defaultRowFetchSize=1"})
    void consumersOfASerializablePoolNeverFail(String driverSettings) throws Exception {
        runEachJobOnce(pool(Pool.HIKARI, server.url() + driverSettings, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "transaction"})
    void worksBehindPgBouncerAndLeavesNothingInItsSessions(String mode) throws Exception {
        assumeTrue(PostgresServer.hasPgBouncer(), "PgBouncer is not installed");
        String url = server.behindPgBouncer(mode);
        await().atMost(1, MINUTES).ignoreExceptions().until(() -> closing(DriverManager.getConnection(url)) != null);
        HikariDataSource pool = closing(new HikariDataSource());
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(4);

        runEachJobOnce(pool);

        for (int i = 0; i < 3; i++) {
            assertThat(sql(
                            closing(pool.getConnection()),
                            "SELECT pg_listening_channels() UNION SELECT name FROM pg_prepared_statements"))
                    .isEmpty();
        }
    }

    private void runEachJobOnce(DataSource pool) throws Exception {
        add(90);
        List<Callable<Integer>> consumers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            PostgresQueue queue = queue(pool);
            consumers.add(() -> {
                int done = 0;
                for (List<Job> jobs = queue.take(3); !jobs.isEmpty(); jobs = queue.take(3)) {
                    assertThat(queue.renewLeases(jobs.subList(0, done == 0 ? 1 : 0)))
                            .isEmpty();
                    queue.doneAll(jobs);
                    done += jobs.size();
                }
                return done;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        closing(threads::shutdownNow);
        int done = 0;
        for (Future<Integer> consumer : threads.invokeAll(consumers)) {
            done += consumer.get();
        }

        assertThat(done).isEqualTo(90);
        assertThat(sql("SELECT count(done_at) FROM jobs WHERE attempts = 1")).containsExactly("90");
    }
}
