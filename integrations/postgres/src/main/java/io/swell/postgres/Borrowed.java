package io.swell.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A JDBC connection that is borrowed from the program's pool. It goes back with the settings that it came with, since not every pool
 * resets them.
 */
final class Borrowed implements AutoCloseable {

    /** Reads the current row. */
    interface Row<T> {
        T of(ResultSet row) throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Borrowed.class);

    /** Twice the timeout of a statement, which needs a server that answers. */
    private static final int NETWORK_TIMEOUT_MILLIS = 16_000;

    /**
     * Higher isolation levels would fail whenever two consumers meet. The lock timeout is below the server's default {@code
     * deadlock_timeout}, so that the program's transaction survives a deadlock. The statistics of a queue are often out of date, and
     * would make the planner read and sort all rows instead of using the indexes.
     */
    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED;"
            + " SELECT set_config('statement_timeout', '8s', true), set_config('lock_timeout', '500ms', true),"
            + " set_config('enable_sort', 'off', true), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";

    private static final String KEEP_PLAN = ", set_config('plan_cache_mode', 'force_generic_plan', true)";

    /** A statement with what surrounds it. */
    static final class Transaction {

        private final String text;
        private final boolean keepsPlan;

        /** A plan that the server keeps halves the cost of a take, but needs a named statement, which fails behind PgBouncer. */
        Transaction(String sql, boolean keepsPlan) {
            this.text = BEGIN + (keepsPlan ? KEEP_PLAN : "") + "; " + sql + "; COMMIT";
            this.keepsPlan = keepsPlan;
        }
    }

    private final Connection connection;
    private final boolean autoCommit;
    private final int networkTimeout;

    private Borrowed(Connection connection) throws SQLException {
        this.connection = connection;
        this.autoCommit = connection.getAutoCommit();
        this.networkTimeout = connection.getNetworkTimeout();
    }

    static Borrowed from(DataSource pool) throws SQLException {
        Connection connection = pool.getConnection();
        AutoCloseable undo = connection;
        try {
            Borrowed borrowed = new Borrowed(connection);
            undo = borrowed;
            borrowed.prepare();
            return borrowed;
        } catch (SQLException | RuntimeException e) {
            try {
                undo.close();
            } catch (Exception second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Runs one statement on a connection of the pool. */
    static <T> List<T> query(DataSource pool, String sql, Row<T> row, @Nullable Object... parameters)
            throws SQLException {
        try (Borrowed connection = from(pool)) {
            return connection.query(sql, row, parameters);
        }
    }

    private void prepare() throws SQLException {
        connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        if (!autoCommit) {
            if (mayBeInTransaction() && hasWritten()) {
                LOG.warn(
                        "The pool handed out a connection with changes that nobody committed; they are rolled back. Commit before you return a connection to the pool.");
                connection.rollback();
            }
            // Commits a transaction without changes, such as the one in which HikariCP has set the schema.
            connection.setAutoCommit(true);
        }
    }

    private boolean mayBeInTransaction() throws SQLException {
        return !connection.isWrapperFor(BaseConnection.class)
                || connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
    }

    private boolean hasWritten() {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT txid_current_if_assigned() IS NOT NULL")) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException _) {
            return true; // the transaction has failed
        }
    }

    /**
     * Runs a statement that returns rows, in a transaction of its own. The commit is sent with it, so that a process that freezes
     * keeps no locks.
     */
    <T> List<T> query(String sql, Row<T> row, @Nullable Object... parameters) throws SQLException {
        return query(new Transaction(sql, false), row, parameters);
    }

    <T> List<T> query(Transaction transaction, Row<T> row, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(transaction.text)) {
            if (!transaction.keepsPlan && statement.isWrapperFor(PGStatement.class)) {
                statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            }
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            executeOrRollBack(statement);
            statement.getMoreResults(); // the settings
            statement.getMoreResults();
            List<T> all = new ArrayList<>();
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    all.add(row.of(rows));
                }
            }
            return all;
        }
    }

    private void executeOrRollBack(PreparedStatement statement) throws SQLException {
        try {
            statement.execute();
        } catch (SQLException e) {
            try {
                execute("ROLLBACK");
            } catch (SQLException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * The driver's connection, if it has a session of the server to itself. A pooler such as PgBouncer tells its clients an invented
     * process id, and does not tell whether it shares sessions.
     */
    @Nullable
    PGConnection ownSession() throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class)) {
            return null;
        }
        PGConnection driver = connection.unwrap(PGConnection.class);
        return query("SELECT pg_backend_pid()", row -> row.getInt(1)).contains(driver.getBackendPID()) ? driver : null;
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            if (!connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, networkTimeout);
                connection.setAutoCommit(autoCommit);
            }
        }
    }
}
