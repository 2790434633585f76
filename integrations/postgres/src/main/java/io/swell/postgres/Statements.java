package io.swell.postgres;

import static java.util.stream.Collectors.joining;

import io.swell.postgres.Borrowed.Transaction;
import java.sql.SQLException;

/**
 * The SQL statements that take, acknowledge and release jobs. Those for a leased row do not say {@code done_at IS NULL}: with old
 * statistics the planner would read the whole index of waiting rows.
 */
record Statements(JobTable table, Transaction take, Transaction done, String fail, String release) {

    /** The position in the result of a take. */
    static final int FIRST_OWN_COLUMN = 5;

    /**
     * Parameter: most rows. The error is cleared for the last attempt, so that it is not mistaken for the reason of a crash. The last
     * subquery sees the row before the update, and returns for how many milliseconds it was due.
     */
    private static final String TAKE = """
            UPDATE %1$s swell_taken SET run_at = %2$s, attempts = attempts + 1, error = CASE WHEN attempts + 1 < %3$s THEN error END
            WHERE id = ANY (ARRAY(
              SELECT id FROM %1$s WHERE %4$s AND attempts < %3$s ORDER BY %5$s LIMIT ? FOR UPDATE SKIP LOCKED))
            RETURNING id::text, attempts, run_at::text,
              (SELECT (1000 * extract(epoch FROM now() - run_at))::bigint FROM %1$s WHERE id = swell_taken.id AND isfinite(run_at))%6$s""";

    /** Parameters: keys, attempts, and the keys again, so that a plan that was made for an empty table reads only these rows. */
    private static final String OWN_ROWS =
            " FROM %s WHERE job.id = given.id AND job.attempts = given.attempts AND job.id = ANY (?::text[]::%s[])";

    private static final String DONE =
            "UPDATE %s job SET done_at = coalesce(done_at, now()), error = NULL%s RETURNING 1";

    /** Parameters: error, end of the lease, the time that the job has asked for earlier, pause, key, attempt. */
    private static final String FAIL = """
            UPDATE %1$s SET error = ?::%2$s, run_at = CASE
              WHEN attempts >= %3$s THEN 'infinity'
              WHEN run_at <> coalesce(?::%4$s, least(run_at, %5$s)) THEN run_at
              ELSE coalesce(?::%4$s, %6$s) END
            WHERE id = ?::%7$s AND attempts = ? AND num_nulls(done_at) = 1 RETURNING 1""";

    /** A job goes back to the front, unless it has asked for a time beyond its lease. */
    private static final String RELEASE = """
            UPDATE %1$s job SET attempts = job.attempts - 1, run_at = CASE WHEN run_at > %2$s THEN run_at ELSE %3$s END%4$s
              AND num_nulls(done_at) = 1 RETURNING 1""";

    private static final String FRONT =
            "least(now(), (SELECT run_at FROM %s WHERE done_at IS NULL ORDER BY run_at LIMIT 1))";

    static Statements read(Borrowed connection, QueueConfig config) throws SQLException {
        String name = config.table();
        JobTable table = JobTable.read(connection, name, config.columns());
        String leaseEnd = table.after("" + config.leaseMillis());
        String ownRows = OWN_ROWS.formatted(table.given(), table.type("id"));
        String take = TAKE.formatted(
                name,
                leaseEnd,
                config.maxAttempts(),
                table.due(config.leaseMillis()),
                table.order(),
                config.columns().stream()
                        .map(each -> ", " + JobTable.quote(each))
                        .collect(joining()));
        String fail = FAIL.formatted(
                name,
                table.type("error"),
                config.maxAttempts(),
                table.type("run_at"),
                leaseEnd,
                table.after("?"),
                table.type("id"));
        boolean keepsPlans = connection.ownSession() != null;
        return new Statements(
                table,
                new Transaction(take, keepsPlans),
                new Transaction(DONE.formatted(name, ownRows), keepsPlans),
                fail,
                RELEASE.formatted(name, leaseEnd, table.hasDueIndex() ? FRONT.formatted(name) : "now()", ownRows));
    }
}
