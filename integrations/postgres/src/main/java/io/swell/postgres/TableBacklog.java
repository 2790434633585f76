package io.swell.postgres;

import static java.util.stream.Collectors.joining;

import io.swell.worker.Backlog;
import io.swell.worker.counting.CountByRanges;
import io.swell.worker.counting.CountByRanges.Part;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the waiting and the dead rows of a table, and marks those as dead whose last attempt ended without a result. */
final class TableBacklog {

    private static final Logger LOG = LoggerFactory.getLogger(TableBacklog.class);

    /** Rows per statement: a few milliseconds. */
    private static final int PART = 2_500;

    /** About a second's work. A table may have many such rows, and they slow each take. */
    private static final int MOST_GIVEN_UP = 50_000;

    private static final int MOST_DEAD_COUNTED = 1_000_000;

    /** The count of dead rows is used for so many times as long as it took, and at most for half a minute. */
    private static final int DEAD_COUNT_REUSE = 100;

    /** Takes pass over rows without attempts, so these gather at the front. */
    private static final String GIVE_UP = """
            UPDATE %1$s SET run_at = 'infinity',
              error = coalesce(error, ('attempt ' || attempts || ' ended without a result: its node died or lost the lease')::%5$s)
            WHERE id = ANY (ARRAY(
              SELECT id FROM %1$s WHERE id = ANY (ARRAY(
                SELECT id FROM (SELECT id, attempts FROM %1$s WHERE %2$s ORDER BY %3$s LIMIT %6$s) front WHERE attempts >= %4$s))
              AND num_nulls(done_at) = 1 AND run_at <= now() AND attempts >= %4$s FOR UPDATE SKIP LOCKED))
            RETURNING 1""";

    private final long leaseMillis;
    private final int maxAttempts;

    private CountByRanges<List<String>> waiting = new CountByRanges<>();
    private @Nullable JobTable counted;
    private long dead;
    private long deadValidUntilNanos = System.nanoTime();

    TableBacklog(long leaseMillis, int maxAttempts) {
        this.leaseMillis = leaseMillis;
        this.maxAttempts = maxAttempts;
    }

    synchronized Backlog read(Borrowed connection, JobTable table) throws SQLException {
        if (!table.equals(counted)) {
            counted = table;
            waiting = new CountByRanges<>();
        }
        if (giveUp(connection, table) || System.nanoTime() - deadValidUntilNanos >= 0) {
            countDead(connection, table);
        }
        Backlog backlog = Backlog.of(waiting.count((after, upTo) -> count(connection, table, after, upTo)))
                .dead(dead)
                .traits(Set.of(Backlog.Trait.KEEPS_JOBS));
        return backlog.waiting() > 0 && table.hasDueIndex()
                ? oldest(connection, table).map(backlog::oldest).orElse(backlog)
                : backlog;
    }

    /** Without the index, this would read all waiting rows. */
    private Optional<Duration> oldest(Borrowed connection, JobTable table) throws SQLException {
        String sql = """
                SELECT (1000 * extract(epoch FROM now() - run_at))::bigint FROM %s
                WHERE %s AND attempts < %s AND run_at > '-infinity' ORDER BY run_at LIMIT 1""".formatted(table.name(), table.due(leaseMillis), maxAttempts);
        return connection.query(sql, row -> Duration.ofMillis(row.getLong(1))).stream()
                .findAny();
    }

    private boolean giveUp(Borrowed connection, JobTable table) throws SQLException {
        String sql = GIVE_UP.formatted(
                table.name(), table.due(leaseMillis), table.order(), maxAttempts, table.type("error"), PART);
        int rows = 0;
        int last;
        do {
            last = connection.query(sql, row -> true).size();
            rows += last;
        } while (last > 0 && rows < MOST_GIVEN_UP);
        if (rows > 0) {
            LOG.warn(
                    "Jobs have no attempt left and are dead. Read their column error;"
                            + " docs/workers/queues.md#run-dead-jobs-again says how to run them again."
                            + " table={} jobs={}",
                    table.name(),
                    rows);
        }
        return rows > 0;
    }

    private void countDead(Borrowed connection, JobTable table) throws SQLException {
        long begun = System.nanoTime();
        String sql = "SELECT count(*) FROM (SELECT FROM %s WHERE done_at IS NULL AND %s LIMIT %s) dead"
                .formatted(table.name(), JobTable.DEAD, MOST_DEAD_COUNTED);
        dead = connection.query(sql, row -> row.getLong(1)).getFirst();
        deadValidUntilNanos =
                begun + Math.min(DEAD_COUNT_REUSE * (System.nanoTime() - begun), TimeUnit.SECONDS.toNanos(30));
    }

    /** A key is the values of the columns that order the jobs, as text. */
    private Part<List<String>> count(
            Borrowed connection, JobTable table, @Nullable List<String> after, @Nullable List<String> upTo)
            throws SQLException {
        List<String> columns = table.orderColumns();
        String key = columns.stream().map(each -> "?::" + table.type(each)).collect(joining(", ", "(", ")"));
        String range = "";
        List<String> bounds = new ArrayList<>();
        if (after != null) {
            range += " AND (" + table.order() + ") > " + key;
            bounds.addAll(after);
        }
        if (upTo != null) {
            range += " AND (" + table.order() + ") <= " + key;
            bounds.addAll(upTo);
        }
        String sql = """
                WITH swell_part AS (SELECT %2$s FROM %1$s WHERE %3$s AND attempts < %4$s%5$s ORDER BY %2$s LIMIT %6$s)
                SELECT count(*), (SELECT ARRAY[%7$s] FROM (SELECT * FROM swell_part OFFSET %6$s - 1) last) FROM swell_part""".formatted(
                        table.name(),
                        table.order(),
                        table.due(leaseMillis),
                        maxAttempts,
                        range,
                        PART,
                        columns.stream().map(each -> each + "::text").collect(joining(", ")));
        return connection
                .query(
                        sql,
                        row -> new Part<>(
                                row.getLong(1),
                                row.getArray(2) == null
                                        ? null
                                        : List.of((String[]) row.getArray(2).getArray())),
                        bounds.toArray())
                .getFirst();
    }
}
