package io.swell.spring.listeners;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;

/** A database that serves two jobs at a time, since each locks one of two rows. */
final class PostgresRows {

    private final PostgresTables server = new PostgresTables();
    private final HikariDataSource pool = new HikariDataSource();

    PostgresRows() throws Exception {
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
        server.kill();
    }
}
