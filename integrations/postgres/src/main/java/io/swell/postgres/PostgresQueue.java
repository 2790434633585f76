package io.swell.postgres;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.partitioningBy;

import io.swell.postgres.Borrowed.Transaction;
import io.swell.shared.text.Failures;
import io.swell.shared.text.ShortText;
import io.swell.worker.Backlog;
import io.swell.worker.Backoff;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueListener;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PGobject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Jobs in a table of PostgreSQL. It has these columns beside the program's own:
 *
 * <pre>
 * id       bigserial PRIMARY KEY,  -- or uuid, or text
 * run_at   timestamptz NOT NULL DEFAULT now(),
 * attempts int NOT NULL DEFAULT 0,
 * done_at  timestamptz,
 * error    text
 * </pre>
 *
 * A job is taken with {@code FOR UPDATE SKIP LOCKED} and leased by moving {@code run_at} into the future, so it holds neither a
 * transaction nor a connection while it runs. Only the database's clock is used. A dead job has an {@code error} and the {@code
 * run_at} {@code 'infinity'}.
 */
public final class PostgresQueue implements JobQueue<PostgresQueue.Job> {

    /**
     * A row that was taken. Jobs are equal if their keys and attempts are.
     *
     * @param key the row's {@code id} as text
     * @param attempt from 1; a consumer that has lost its lease cannot change the row of a later attempt
     * @param columns those named in {@link #withColumns}
     */
    public record Job(String key, int attempt, Map<String, @Nullable Object> columns) {

        /** The row's {@code id}, if it is a number. */
        public long id() {
            try {
                return Long.parseLong(key);
            } catch (NumberFormatException _) {
                throw new IllegalStateException("the id is no number, so use key(); was: " + key);
            }
        }

        /**
         * A column as it was when the job was taken. Values have the driver's classes, except that times are those of {@code
         * java.time}, arrays are Java's, and {@code json} and other types without a class are strings.
         */
        public <T> @Nullable T get(String column, Class<T> type) {
            if (!columns.containsKey(column)) {
                throw new IllegalArgumentException(
                        "column must be one of those given to withColumns, " + columns.keySet() + ", was: " + column);
            }
            return type.cast(columns.get(column));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Job job && key.equals(job.key) && attempt == job.attempt;
        }

        @Override
        public int hashCode() {
            return 31 * key.hashCode() + attempt;
        }

        /** Without the columns, which may be large or private. */
        @Override
        public String toString() {
            return "Job[id=" + key + ", attempt=" + attempt + "]";
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(PostgresQueue.class);
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(5);
    private static final int LONGEST_ERROR = 1_000;
    private static final int MOST_ACKNOWLEDGED = 1_000;

    /** The table is looked at again so often, so that a new index needs no restart. */
    private static final long CHECK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Each replica finds the same faults in a table. */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private final DataSource database;
    private final QueueConfig config;
    private final TableBacklog backlog;
    private final Lookahead lookahead = new Lookahead();
    private final ReservedConnection.User user = this::inserted;

    private volatile @Nullable QueueListener<Job> listener;
    private volatile @Nullable Statements statements;
    private volatile long checkedNanos;

    /** From the first take on; an instance that only reads the backlog keeps no connection. */
    private @Nullable Consumer consumer;

    private boolean isClosed;

    private record Consumer(ReservedConnection reserved, RowLeases leases) {}

    /** A queue with a lease of 30 s and five attempts. */
    public PostgresQueue(DataSource database, String table) {
        this(database, table, Duration.ofSeconds(30), 5);
    }

    /**
     * Opens no connection yet.
     *
     * @param database should be a pool; it is not closed. The replicas of a process keep one of its connections between them
     * @param table as in SQL, such as {@code jobs}, {@code app.jobs} or {@code "Job"}
     * @param lease after which a job whose node died is offered again; at least 5 s
     * @param maxAttempts after which a job is dead: it stays in the table and is not offered any more
     */
    public PostgresQueue(DataSource database, String table, Duration lease, int maxAttempts) {
        this(
                database,
                new QueueConfig(JobTable.quoted(table), lease.toMillis(), maxAttempts, Backoff.DEFAULT, List.of()));
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least 5 s, was: " + lease);
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("maxAttempts must be at least 1, was: " + maxAttempts);
        }
    }

    private PostgresQueue(DataSource database, QueueConfig config) {
        this.database = database;
        this.config = config;
        this.backlog = new TableBacklog(config.leaseMillis(), config.maxAttempts());
    }

    /** A new queue whose jobs come with these columns of their rows; see {@link Job#get}. Names are given without quotes. */
    public PostgresQueue withColumns(String... columns) {
        return new PostgresQueue(
                database,
                new QueueConfig(
                        config.table(),
                        config.leaseMillis(),
                        config.maxAttempts(),
                        config.backoff(),
                        List.of(columns)));
    }

    /** A new queue with other pauses before retries. A job that changes its row's {@code run_at} and fails runs again then. */
    public PostgresQueue withBackoff(Backoff backoff) {
        return new PostgresQueue(
                database,
                new QueueConfig(config.table(), config.leaseMillis(), config.maxAttempts(), backoff, config.columns()));
    }

    /** Leaves the check of the table to each take, so that the replica recovers when a migration has run. */
    @Override
    public void start(QueueListener<Job> listener) {
        this.listener = listener;
    }

    private void inserted(String table) {
        QueueListener<Job> replica = listener;
        if (replica != null && config.table().endsWith(JobTable.quote(table))) {
            replica.jobsAvailable();
        }
    }

    @Override
    public String nameOf(Job job) {
        return config.table().replace("\"", "") + "/" + job.key();
    }

    @Override
    public Optional<Instant> dueSince(Job job) {
        return consumer().leases().dueSince(job);
    }

    @Override
    public Backlog backlog() throws SQLException {
        try (Borrowed connection = Borrowed.from(database)) {
            return backlog.read(connection, checked(connection).table());
        } catch (SQLException e) {
            checkSoon();
            throw e;
        }
    }

    @Override
    public List<Job> take(int most) throws SQLException {
        releaseOrLetExpire(lookahead.removeStale(System.nanoTime()));
        List<Job> ready = lookahead.remove(most);
        if (!ready.isEmpty()) {
            return ready;
        }
        // A crash uses an attempt of the jobs that were taken ahead, which must not be their last.
        int ahead = listener == null || config.maxAttempts() == 1 ? 0 : lookahead.wanted(System.nanoTime());
        List<Job> taken = lease(most + ahead);
        if (taken.size() <= most) {
            return taken;
        }
        taken.sort(comparing(job -> !isInLastAttempt(job)));
        Map<Boolean, List<Job>> surplus = taken.stream().skip(most).collect(partitioningBy(this::isInLastAttempt));
        lookahead.addAll(requireNonNull(surplus.get(false)), System.nanoTime());
        releaseOrLetExpire(requireNonNull(surplus.get(true)));
        return taken.subList(0, most);
    }

    private boolean isInLastAttempt(Job job) {
        return job.attempt() >= config.maxAttempts();
    }

    private List<Job> lease(int most) throws SQLException {
        Consumer self = consumer();
        self.reserved().reserve();
        try (Borrowed connection = Borrowed.from(database)) {
            Transaction take = checked(connection).take();
            Instant asked = Instant.now();
            return connection.query(take, row -> leased(row, self.leases(), asked), most);
        } catch (SQLException e) {
            checkSoon();
            throw e;
        }
    }

    private Job leased(ResultSet row, RowLeases leases, Instant asked) throws SQLException {
        Map<String, @Nullable Object> columns = new LinkedHashMap<>();
        for (int i = 0; i < config.columns().size(); i++) {
            columns.put(config.columns().get(i), value(row, Statements.FIRST_OWN_COLUMN + i));
        }
        Job job = new Job(row.getString(1), row.getInt(2), Collections.unmodifiableMap(columns));
        leases.begin(
                job,
                row.getString(3),
                Optional.ofNullable(row.getObject(4, Long.class)).map(asked::minusMillis));
        return job;
    }

    /** A value that needs no connection. The take is committed by now, so one that the driver cannot convert stays text. */
    private static @Nullable Object value(ResultSet row, int column) throws SQLException {
        try {
            Object value = switch (row.getMetaData().getColumnTypeName(column)) {
                case "timestamptz" -> row.getObject(column, OffsetDateTime.class);
                case "timestamp" -> row.getObject(column, LocalDateTime.class);
                case "date" -> row.getObject(column, LocalDate.class);
                case "xml" -> row.getString(column);
                default -> row.getObject(column);
            };
            if (value instanceof Array array) {
                return array.getArray();
            }
            return value instanceof PGobject ? row.getString(column) : value;
        } catch (SQLException _) {
            return row.getString(column);
        }
    }

    @Override
    public void renew(List<Job> running) throws SQLException {
        renewLeases(running);
    }

    @Override
    public List<Job> renewLeases(List<Job> running) throws SQLException {
        List<Job> lost = consumer().leases().renew(known().table(), running);
        releaseOrLetExpire(lookahead.removeStale(System.nanoTime()));
        return lost;
    }

    @Override
    public void done(Job job) throws SQLException {
        doneAll(List.of(job));
    }

    @Override
    public int acknowledgementBatchSize() {
        return MOST_ACKNOWLEDGED;
    }

    @Override
    public void doneAll(List<Job> jobs) throws SQLException {
        Transaction done = known().done();
        String[] keys = RowLeases.keys(jobs);
        try (Borrowed connection = Borrowed.from(database)) {
            connection.query(done, row -> true, keys, RowLeases.attempts(jobs), keys);
        }
        RowLeases leases = consumer().leases();
        for (Job job : jobs) {
            RowLeases.Lease lease = leases.end(job);
            if (lease != null) {
                lookahead.ended(lease.takenNanos(), System.nanoTime());
            }
        }
    }

    @Override
    public void failed(Job job, Throwable cause) throws SQLException {
        String sql = known().fail();
        RowLeases leases = consumer().leases();
        String error = ShortText.of(cause.toString().replace('\0', ' '), LONGEST_ERROR);
        long pause = config.backoff().after(job.attempt()).toMillis();
        RowLeases.Lease lease = leases.stopRenewing(job);
        String until = lease == null ? null : lease.until();
        String wanted = lease == null ? null : lease.wanted();
        try {
            Borrowed.query(database, sql, row -> true, error, until, wanted, pause, job.key(), job.attempt());
        } finally {
            leases.end(job);
        }
    }

    @Override
    public void release(Job job) throws SQLException {
        releaseAll(List.of(job));
    }

    /** Uses the reserved connection, since interrupted jobs may still hold all others. */
    private void releaseAll(List<Job> jobs) throws SQLException {
        if (jobs.isEmpty()) {
            return;
        }
        Consumer self = consumer();
        String sql = known().release();
        String[] keys = RowLeases.keys(jobs);
        jobs.forEach(self.leases()::stopRenewing);
        try {
            self.reserved().use(connection -> connection.query(sql, row -> true, keys, RowLeases.attempts(jobs), keys));
        } finally {
            for (Job job : jobs) {
                self.leases().end(job);
            }
        }
    }

    private void releaseOrLetExpire(List<Job> jobs) {
        try {
            releaseAll(jobs);
        } catch (SQLException e) {
            LOG.warn(
                    "Cannot give back jobs that have not begun; they return after their lease. jobs={} cause={}",
                    jobs.size(),
                    Failures.rootCause(e));
        }
    }

    @Override
    public void close() {
        Consumer self;
        synchronized (this) {
            isClosed = true;
            self = consumer;
        }
        if (self != null) {
            releaseOrLetExpire(lookahead.remove(Integer.MAX_VALUE));
            try {
                self.leases().endAll();
            } catch (SQLException e) {
                LOG.debug("Advisory locks end with their connection. cause={}", Failures.rootCause(e));
            }
            self.reserved().leave(user);
        }
    }

    private synchronized Consumer consumer() {
        if (consumer == null) {
            ReservedConnection reserved = ReservedConnection.join(database, user);
            consumer = new Consumer(reserved, new RowLeases(reserved, config.leaseMillis()));
            if (isClosed) {
                reserved.leave(user);
            }
        }
        return consumer;
    }

    /** The table as it was at the last take. */
    private Statements known() throws SQLException {
        if (statements == null) {
            try (Borrowed connection = Borrowed.from(database)) {
                return checked(connection);
            }
        }
        return statements;
    }

    private Statements checked(Borrowed connection) throws SQLException {
        if (statements == null || System.nanoTime() - checkedNanos >= CHECK_NANOS) {
            statements = Statements.read(connection, config);
            checkedNanos = System.nanoTime();
            JobTable table = statements.table();
            table.warnings().stream().filter(LOGGED::add).forEach(LOG::warn);
            if (!table.hasTrigger() && LOGGED.add(table.name())) {
                LOG.info(
                        "Without the trigger swell_wake, idle replicas look for jobs once a second. table={}",
                        table.name());
            }
        }
        return statements;
    }

    /** A statement has failed, perhaps because the table has changed. */
    private void checkSoon() {
        checkedNanos = System.nanoTime() - CHECK_NANOS;
    }
}
