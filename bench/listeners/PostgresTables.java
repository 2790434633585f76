package io.swell.spring.listeners;

import com.zaxxer.hikari.HikariDataSource;
import io.swell.postgres.PostgresQueue;
import io.swell.spring.SwellDeployment;
import io.swell.testsupport.PostgresServer;
import io.swell.worker.QueueWorker;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;

/** PostgreSQL in the place of a broker: a queue is a table, and the application has a worker instead of a listener. */
final class PostgresTables implements TestBroker {

    static class Application {

        @Bean
        HikariDataSource pool(@Value("${database}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        @Bean
        @SwellDeployment("invoices")
        QueueWorker<PostgresQueue.Job> invoices(HikariDataSource pool, @Value("${queue}") String table, Work work) {
            return QueueWorker.of(new PostgresQueue(pool, table).withColumns("body"), job -> work.run(job.get("body", String.class)));
        }
    }

    private final PostgresServer server;

    PostgresTables() throws Exception {
        server = new PostgresServer(PostgresServer.installed().orElseThrow(() -> new IllegalStateException("PostgreSQL is not installed")));
        server.start();
    }

    String url() {
        return server.url();
    }

    @Override
    public Class<?> application() {
        return Application.class;
    }

    @Override
    public List<String> properties() {
        return List.of("database=" + server.url());
    }

    @Override
    public void create(String queue) throws SQLException {
        execute("""
                CREATE TABLE %1$s (id bigserial PRIMARY KEY, run_at timestamptz NOT NULL DEFAULT now(), attempts int NOT NULL DEFAULT 0,
                  done_at timestamptz, error text, body text);
                CREATE INDEX ON %1$s (run_at, id) WHERE done_at IS NULL""".formatted(queue));
    }

    @Override
    public void delete(String queue) throws SQLException {
        execute("DROP TABLE " + queue);
    }

    @Override
    public void send(String queue, List<String> messages) throws SQLException {
        execute("INSERT INTO " + queue + " (body) SELECT unnest(?::text[])", (Object) messages.toArray(String[]::new));
    }

    private void execute(String sql, Object... parameters) throws SQLException {
        try (var connection = DriverManager.getConnection(server.url());
                var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }

    @Override
    public void kill() {
        try {
            server.remove();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
