package io.swell.spring.listeners;

import com.zaxxer.hikari.HikariDataSource;
import io.swell.testsupport.PostgresServer;
import java.sql.SQLException;

/** A database that serves two jobs at a time, since each locks one of two rows. */
final class PostgresRows {

    private final PostgresServer server = new PostgresServer(
            PostgresServer.installed().orElseThrow(() -> new IllegalStateException("PostgreSQL is not installed")));
    private final HikariDataSource pool = new HikariDataSource();

    PostgresRows() throws Exception {
        server.start();
        pool.setJdbcUrl(server.url());
        pool.setMaximumPoolSize(IncidentTrial.MOST_REPLICAS);
        execute("CREATE UNLOGGED TABLE stock AS SELECT generate_series(0, 1) AS id, 0 AS sold");
    }

    void update(int job, int millis) throws SQLException {
        execute("UPDATE stock SET sold = sold + 1 WHERE id = " + job % 2 + " RETURNING pg_sleep(" + millis / 1e3 + ")");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void close() {
        pool.close();
        try {
            server.remove();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
