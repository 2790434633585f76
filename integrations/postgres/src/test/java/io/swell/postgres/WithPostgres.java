package io.swell.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.postgres.PostgresQueue.Job;
import io.swell.testsupport.ManualPage;
import io.swell.testsupport.PostgresServer;
import io.swell.worker.QueueListener;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives each test the manual's table {@code jobs}, on a server that all share. */
@ExtendWith(WithPostgres.SharedServer.class)
abstract class WithPostgres {

    static final Duration LEASE = Duration.ofHours(1);

    static final String TABLE_OF_0_2 = """
            DROP TABLE jobs;
            CREATE TABLE jobs (id bigserial PRIMARY KEY, run_at timestamptz NOT NULL DEFAULT now(),
              attempts int NOT NULL DEFAULT 0, done_at timestamptz, error text);
            CREATE INDEX ON jobs (id) WHERE done_at IS NULL
            """;

    @SuppressWarnings("NullAway.Init")
    static PostgresServer server;

    /** The test's own connection. */
    Connection admin;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    static final class SharedServer implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) throws Exception {
            assumeTrue(PostgresServer.installed().isPresent(), "PostgreSQL is not installed");
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get(SharedServer.class) == null) {
                server = new PostgresServer(PostgresServer.installed().orElseThrow());
                server.start();
                store.put(SharedServer.class, (AutoCloseable) server::remove);
            }
        }
    }

    @BeforeEach
    void createTable() throws Exception {
        admin = connect();
        sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public;" + documented("CREATE TABLE"));
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    /** The block of SQL in the manual that begins so. */
    static String documented(String beginning) throws Exception {
        return new ManualPage("queues.md").block("sql", beginning).replace("images", "jobs");
    }

    <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    Connection connect() throws SQLException {
        return closing(DriverManager.getConnection(server.url()));
    }

    /** With two attempts. */
    PostgresQueue queue(DataSource pool) {
        return closing(new PostgresQueue(pool, "jobs", LEASE, 2));
    }

    void add(int jobs) throws SQLException {
        sql("INSERT INTO jobs (run_at) SELECT now() - interval '1 hour' FROM generate_series(1, " + jobs + ")");
    }

    void endLeases() throws SQLException {
        sql("UPDATE jobs SET run_at = run_at - interval '2 hours'");
    }

    List<String> sql(String sql) throws SQLException {
        return sql(admin, sql);
    }

    /** Runs statements, and returns the first column of the first. */
    static List<String> sql(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            if (statement.execute(sql)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
            return values;
        }
    }

    /** Starts the queue, and returns a permit each time it wakes its replica. */
    static Semaphore wakeUps(PostgresQueue queue) {
        Semaphore wakeUps = new Semaphore(0);
        queue.start(new QueueListener<>() {
            @Override
            public void jobsAvailable() {
                wakeUps.release();
            }

            @Override
            public void leaseLost(Job job) {}

            @Override
            public void problem(String why) {}

            @Override
            public void recovered() {}
        });
        return wakeUps;
    }
}
