package io.swell.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The structure of a job table as PostgreSQL's catalog describes it, and the SQL fragments that depend on it.
 *
 * @param name quoted
 * @param oid the first key of the table's advisory locks
 * @param hasDueIndex whether it has an index on {@code (run_at, id)}; without one, jobs are taken in the order of their ids
 */
record JobTable(String name, int oid, Map<String, Column> columns, boolean hasDueIndex, boolean hasTrigger) {

    /** @param type as it is written in a cast */
    record Column(String name, String type, char category, boolean isNullByDefault) {}

    /** Dead rows sort last in the index, so no take reads them. */
    static final String DEAD = "run_at = 'infinity' AND error IS NOT NULL";

    private static final String PART = "[\\p{L}_][\\p{L}\\p{N}_$]*|\"(?:[^\"\\x00]|\"\")+\"";
    private static final Pattern NAME = Pattern.compile("(?:" + PART + ")(?:\\.(?:" + PART + "))?");

    private static final String COLUMNS = """
            SELECT attname, format_type(atttypid, atttypmod), typcategory, NOT attnotnull AND NOT atthasdef
            FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
            WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped""";

    private static final String INDEX_AND_TRIGGER = """
            SELECT t::oid::int,
              EXISTS (SELECT FROM pg_index WHERE indrelid = t AND indisvalid AND pg_get_indexdef(indexrelid)
                ~ 'USING btree [(]run_at, id[,)]' AND coalesce(pg_get_expr(indpred, t), '(done_at IS NULL)') = '(done_at IS NULL)'),
              EXISTS (SELECT FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid WHERE tgrelid = t AND prosrc ILIKE '%notify%')
            FROM to_regclass(?) t""";

    /** Quotes a name as it is written in SQL, so that it may be a keyword. */
    static String quoted(String table) {
        if (!NAME.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "table must be a name as in SQL, such as jobs, app.jobs or \"Job\", was: " + table);
        }
        return Pattern.compile(PART)
                .matcher(table)
                .results()
                .map(part -> part.group().startsWith("\"") ? part.group() : quote(lowerCase(part.group())))
                .collect(joining("."));
    }

    /** Quotes a name as it is in the catalog. */
    static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** PostgreSQL changes only the letters of ASCII. */
    private static String lowerCase(String name) {
        return Pattern.compile("[A-Z]")
                .matcher(name)
                .replaceAll(letter -> letter.group().toLowerCase(Locale.ROOT));
    }

    /** Reads the catalog, and fails with all that the table lacks. */
    static JobTable read(Borrowed connection, String name, List<String> wanted) throws SQLException {
        Map<String, Column> columns = connection
                .query(
                        COLUMNS,
                        row -> new Column(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3).charAt(0),
                                row.getBoolean(4)),
                        name)
                .stream()
                .collect(toMap(Column::name, column -> column));
        if (columns.isEmpty()) {
            throw new SQLException("table " + name + " does not exist, or is not in the search_path");
        }
        List<String> problems = problems(columns, wanted);
        if (!problems.isEmpty()) {
            throw new SQLException("table " + name + " cannot be a queue: " + String.join("; ", problems));
        }
        return connection
                .query(
                        INDEX_AND_TRIGGER,
                        row -> new JobTable(name, row.getInt(1), columns, row.getBoolean(2), row.getBoolean(3)),
                        name)
                .getFirst();
    }

    private static List<String> problems(Map<String, Column> columns, List<String> wanted) {
        List<String> problems = new ArrayList<>();
        List<String> needed = new ArrayList<>(List.of("id", "run_at", "attempts", "done_at", "error"));
        needed.addAll(wanted);
        for (String name : needed) {
            Column column = columns.get(name);
            String type = column == null ? null : betterType(column);
            if (column == null) {
                problems.add("it has no column " + name);
            } else if (type != null) {
                problems.add(name + " must be " + type + ", was: " + column.type());
            }
        }
        return problems;
    }

    /** The type that a column should have, if its own cannot work. */
    private static @Nullable String betterType(Column column) {
        return switch (column.name()) {
            case "run_at" -> column.category() == 'D' && !column.type().equals("date") ? null : "timestamptz";
            case "done_at" -> column.category() == 'D' ? null : "timestamptz";
            case "attempts" -> column.category() == 'N' ? null : "int";
            case "error" -> column.category() == 'S' ? null : "text";
            default -> null;
        };
    }

    /** What works, but should be changed. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!hasDueIndex) {
            warnings.add("Delayed and dead rows of " + name + " slow down each take. Add this index: "
                    + "CREATE INDEX CONCURRENTLY ON " + name + " (run_at, id) WHERE done_at IS NULL");
        }
        if (type("run_at").endsWith("without time zone")) {
            warnings.add("run_at of " + name
                    + " should be timestamptz: processes in different time zones take each other's running jobs.");
        }
        for (String column : List.of("run_at", "attempts")) {
            if (requireNonNull(columns.get(column)).isNullByDefault()) {
                warnings.add(column + " of " + name + " should have a default: a row in which it is null never runs.");
            }
        }
        return warnings;
    }

    String type(String column) {
        return requireNonNull(columns.get(column)).type();
    }

    /** The columns by which jobs are ordered. */
    List<String> orderColumns() {
        return hasDueIndex ? List.of("run_at", "id") : List.of("id");
    }

    String order() {
        return String.join(", ", orderColumns());
    }

    /** The database's time after so many milliseconds, rounded as {@code run_at} stores it. */
    String after(String millis) {
        return "(now() + " + millis + " * interval '1 millisecond')::" + type("run_at");
    }

    /** The condition for rows that are due, and whose lease is not kept by an advisory lock; see {@link RowLeases}. */
    String due(long leaseMillis) {
        return """
                done_at IS NULL AND run_at <= now() AND (attempts = 0 OR hashtext(id::text) NOT IN (
                  SELECT l.objid::int FROM pg_lock_status() l
                  WHERE l.locktype = 'advisory' AND l.classid::int = %s AND l.objsubid = 2
                    AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
                    AND coalesce((SELECT state_change FROM pg_stat_get_activity(l.pid)), now()) > now() - %s * interval '1 millisecond'))""".formatted(oid, leaseMillis);
    }

    /** The rows {@code (id, attempts, n)} from two parameters: the keys as text, and the attempts. */
    String given() {
        return "unnest(?::text[]::" + type("id") + "[], ?::int[]) WITH ORDINALITY given (id, attempts, n)";
    }
}
