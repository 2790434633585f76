package io.swell.postgres;

import io.swell.shared.input.ShortText;
import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Jobs in a table of PostgreSQL. It has these columns beside the program's own:
 *
 * <pre>
 * id       bigserial PRIMARY KEY,
 * run_at   timestamptz NOT NULL DEFAULT now(),
 * attempts int NOT NULL DEFAULT 0,
 * done_at  timestamptz,
 * error    text
 * </pre>
 *
 * A job is taken with {@code FOR UPDATE SKIP LOCKED} and leased by moving {@code run_at} into the future, so it holds neither a
 * transaction nor a connection while it runs. Only the database's clock is used.
 */
public final class PostgresQueue implements JobQueue<PostgresQueue.Job> {

    /**
     * A row that was taken.
     *
     * @param attempt from 1; a consumer that has lost its lease cannot change the lease of a later attempt
     */
    public record Job(long id, int attempt) {}

    private static final Pattern TABLE = Pattern.compile("[A-Za-z_]\\w*(\\.[A-Za-z_]\\w*)?");
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(5);
    private static final int TIMEOUT_SECONDS = 8;
    private static final int LONGEST_ERROR = 1_000;
    /** Limits the time of a count. */
    private static final int MOST_COUNTED = 1_000_000;

    private static final String WAITING = " WHERE done_at IS NULL AND run_at <= now() AND attempts < ?";
    private static final String LEASED = " WHERE id = ? AND attempts = ? AND done_at IS NULL";
    private static final String POSTPONE = " SET run_at = now() + ? * interval '1 millisecond'";

    private interface Execution<T> {
        T of(PreparedStatement statement) throws SQLException;
    }

    private final DataSource database;
    private final String table;
    private final long leaseMillis;
    private final int maxAttempts;

    /** A queue with a lease of 30 s and five attempts. */
    public PostgresQueue(DataSource database, String table) {
        this(database, table, Duration.ofSeconds(30), 5);
    }

    /**
     * Opens no connection yet.
     *
     * @param database should be a pool; it is not closed
     * @param lease after which a job that failed, or whose node died, is offered again; at least 5 s
     * @param maxAttempts after which a job stays in the table and is not offered any more
     */
    public PostgresQueue(DataSource database, String table, Duration lease, int maxAttempts) {
        if (!TABLE.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "table must be a name without quotes, such as jobs or app.jobs, was: " + table);
        }
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least 5 s, was: " + lease);
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts must be at least 1, was: " + maxAttempts);
        }
        this.database = database;
        this.table = table;
        this.leaseMillis = lease.toMillis();
        this.maxAttempts = maxAttempts;
    }

    @Override
    public Backlog backlog() throws SQLException {
        return execute(
                "SELECT count(*) FROM (SELECT 1 FROM " + table + WAITING + " LIMIT ?) waiting",
                PostgresQueue::count,
                maxAttempts,
                MOST_COUNTED);
    }

    private static Backlog count(PreparedStatement statement) throws SQLException {
        try (ResultSet rows = statement.executeQuery()) {
            rows.next();
            return Backlog.of(rows.getLong(1));
        }
    }

    @Override
    public List<Job> take(int most) throws SQLException {
        String sql = "UPDATE " + table + POSTPONE + ", attempts = attempts + 1 WHERE id = ANY (ARRAY(SELECT id FROM "
                + table + WAITING + " ORDER BY id LIMIT ? FOR UPDATE SKIP LOCKED)) RETURNING id, attempts";
        return execute(sql, PostgresQueue::jobs, leaseMillis, maxAttempts, most);
    }

    private static List<Job> jobs(PreparedStatement statement) throws SQLException {
        List<Job> jobs = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                jobs.add(new Job(rows.getLong(1), rows.getInt(2)));
            }
        }
        return jobs;
    }

    /** Skips rows that their jobs have locked, which no other consumer can take either. */
    @Override
    public void renew(List<Job> running) throws SQLException {
        update(
                POSTPONE + " WHERE id IN (SELECT id FROM " + table
                        + " WHERE (id, attempts) IN (SELECT * FROM unnest(?, ?)) FOR NO KEY UPDATE SKIP LOCKED)",
                leaseMillis,
                running.stream().mapToLong(Job::id).toArray(),
                running.stream().mapToInt(Job::attempt).toArray());
    }

    @Override
    public void done(Job job) throws SQLException {
        update(" SET done_at = now(), error = NULL WHERE id = ? AND done_at IS NULL", job.id());
    }

    @Override
    public void failed(Job job, Throwable cause) throws SQLException {
        String error = ShortText.of(cause.toString().replace('\0', ' '), LONGEST_ERROR);
        update(POSTPONE + ", error = ?" + LEASED, leaseMillis, error, job.id(), job.attempt());
    }

    @Override
    public void release(Job job) throws SQLException {
        update(" SET run_at = now(), attempts = attempts - 1" + LEASED, job.id(), job.attempt());
    }

    private void update(String change, Object... parameters) throws SQLException {
        execute("UPDATE " + table + change, PreparedStatement::executeUpdate, parameters);
    }

    private <T> T execute(String sql, Execution<T> execution, Object... parameters) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            connection.setAutoCommit(true);
            // The second timeout cancels the statement, which needs a server that answers.
            connection.setNetworkTimeout(Runnable::run, 2 * TIMEOUT_SECONDS * 1_000);
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return execution.of(statement);
        }
    }
}
