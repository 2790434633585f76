package io.swell.bench.queues;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.bench.jvm.BenchFailure;
import io.swell.postgres.PostgresQueue;
import io.swell.testsupport.PostgresServer;
import io.swell.worker.QueueWorker;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Tables as in the manual, on a server that does not wait for its disk. All consumers use HikariCP. */
final class Postgres implements QueueKind {

    private static final String TABLE = """
            CREATE TABLE %1$s (id bigint PRIMARY KEY, run_at timestamptz NOT NULL DEFAULT now(),
              attempts int NOT NULL DEFAULT 0, done_at timestamptz, error text);
            CREATE INDEX ON %1$s (run_at, id) WHERE done_at IS NULL;
            CREATE OR REPLACE FUNCTION swell_wake() RETURNS trigger LANGUAGE plpgsql
              AS $$ BEGIN PERFORM pg_notify('swell', TG_TABLE_NAME); RETURN NULL; END $$;
            CREATE TRIGGER swell_wake AFTER INSERT ON %1$s EXECUTE FUNCTION swell_wake()""";

    /** The columns and indexes that db-scheduler documents, filled with the jobs of a queue. */
    private static final String SCHEDULED_TASKS = """
            CREATE TABLE %1$s_tasks (task_name text NOT NULL, task_instance text NOT NULL, task_data bytea,
              execution_time timestamptz NOT NULL, picked boolean NOT NULL, picked_by text, last_success timestamptz,
              last_failure timestamptz, consecutive_failures int, last_heartbeat timestamptz, version bigint NOT NULL,
              priority smallint, PRIMARY KEY (task_name, task_instance));
            INSERT INTO %1$s_tasks (task_name, task_instance, execution_time, picked, version)
              SELECT 'job', id, run_at, false, 1 FROM %1$s;
            CREATE INDEX ON %1$s_tasks (execution_time);
            CREATE INDEX ON %1$s_tasks (last_heartbeat);
            ANALYZE %1$s_tasks""";

    private static final int CONNECTIONS = 20;
    private static final Map<String, HikariDataSource> POOLS = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public List<Load> loads() {
        return List.of(new Load(4, 8_000), new Load(16, 12_000));
    }

    @Override
    public Server start() throws Exception {
        PostgresServer server = new PostgresServer(
                PostgresServer.installed().orElseThrow(() -> new BenchFailure("PostgreSQL is not installed")));
        server.start();
        return new Database(server);
    }

    @Override
    public QueueWorker<?> worker(Queue queue, Task task) {
        return QueueWorker.of(
                new PostgresQueue(pool(queue.address()), queue.name(), Duration.ofSeconds(queue.leaseSeconds()), 5),
                job -> task.run(job.id()));
    }

    @Override
    public List<Rival> rivals() {
        return List.of(
                new Rival("hand-written loop", 0, Postgres::loop),
                new Rival("db-scheduler", 1, dbScheduler(defaults -> defaults)),
                new Rival("db-scheduler, lock-and-fetch", 1, dbScheduler(each -> each.pollUsingLockAndFetch(0.5, 1))));
    }

    /** Each thread leases a row, runs it and marks it as done. */
    private static Closeable loop(Queue queue, Task task) {
        String take = """
                UPDATE %1$s SET run_at = now() + interval '30 s', attempts = attempts + 1 WHERE id = (SELECT id FROM %1$s
                  WHERE done_at IS NULL AND run_at <= now() ORDER BY run_at, id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id""".formatted(queue.name());
        String done = "UPDATE " + queue.name() + " SET done_at = now() WHERE id = ?";
        return Loops.start(queue.slots(), thread -> {
            for (long job : numbers(queue.address(), take)) {
                task.run(job);
                numbers(queue.address(), done, job);
            }
        });
    }

    private static Consumer dbScheduler(UnaryOperator<SchedulerBuilder> polling) {
        return (queue, task) -> {
            numbers(queue.address(), SCHEDULED_TASKS.formatted(queue.name()));
            var job = Tasks.oneTime("job").execute((instance, context) -> {
                try {
                    task.run(Long.parseLong(instance.getId()));
                } catch (Exception e) {
                    throw new BenchFailure(e.toString(), e);
                }
            });
            Scheduler scheduler = polling.apply(Scheduler.create(pool(queue.address()), job))
                    .tableName(queue.name() + "_tasks")
                    .threads(queue.slots())
                    .pollingInterval(Duration.ofSeconds(1))
                    .build();
            scheduler.start();
            return scheduler::stop;
        };
    }

    private static HikariDataSource pool(String address) {
        return POOLS.computeIfAbsent(address, url -> {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(CONNECTIONS);
            pool.setMinimumIdle(2);
            return pool;
        });
    }

    /** Runs a statement, and returns the first column of its rows. */
    private static List<Long> numbers(String address, String sql, long... parameters) throws SQLException {
        try (Connection connection = pool(address).getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setLong(i + 1, parameters[i]);
            }
            List<Long> numbers = new ArrayList<>();
            if (statement.execute()) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        numbers.add(rows.getLong(1));
                    }
                }
            }
            return numbers;
        }
    }

    private record Database(PostgresServer server) implements Server {

        @Override
        public String address() {
            return server.url();
        }

        @Override
        public void create(Queue queue) throws SQLException {
            numbers(address(), TABLE.formatted(queue.name()));
        }

        @Override
        public void add(Queue queue, long first, int count) throws SQLException {
            numbers(
                    address(),
                    "INSERT INTO " + queue.name() + " SELECT generate_series(?, ?)",
                    first,
                    first + count - 1);
            if (count > 1_000) {
                numbers(address(), "ANALYZE " + queue.name());
            }
        }

        @Override
        public void close() throws Exception {
            pool(address()).close();
            server.remove();
        }
    }
}
