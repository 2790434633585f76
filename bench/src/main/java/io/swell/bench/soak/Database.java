package io.swell.bench.soak;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.testsupport.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;

/** The PostgreSQL behind the nodes' connection pools. A lock on its only table stalls every query. */
final class Database implements AutoCloseable {

    private final PostgresServer server;

    Database() throws Exception {
        server = new PostgresServer(
                PostgresServer.installed().orElseThrow(() -> new BenchFailure("PostgreSQL is not installed")));
        server.start();
        try (Connection connection = DriverManager.getConnection(url());
                Statement statement = connection.createStatement()) {
            statement.execute("create table items as select 1 as id");
        }
    }

    String url() {
        return server.url();
    }

    /** Holds a connection for 200 ms, and returns the number. */
    static long echo(DataSource pool, long number) {
        try (Connection connection = pool.getConnection();
                PreparedStatement query = connection.prepareStatement("select ?::bigint, pg_sleep(0.2) from items")) {
            query.setLong(1, number);
            try (ResultSet rows = query.executeQuery()) {
                BenchFailure.unless(rows.next(), "the table is empty");
                return rows.getLong(1);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    void stall(Duration length) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("lock table items");
            Rig.sleep(length);
            connection.rollback();
        }
    }

    @Override
    public void close() {
        try {
            server.remove();
        } catch (Exception e) {
            throw new BenchFailure("cannot stop PostgreSQL: " + e, e);
        }
    }
}
