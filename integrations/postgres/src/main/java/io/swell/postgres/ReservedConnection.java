package io.swell.postgres;

import io.swell.shared.text.Failures;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one connection that all replicas of a process keep from a pool, so that jobs that fill the pool cannot delay the renewal of
 * their leases. Between renewals it listens for new jobs.
 */
final class ReservedConnection {

    /** A replica's queue. */
    interface User {
        /** Rows were added to a table of this name, in any schema. */
        void inserted(String table);
    }

    interface Work<T> {
        T with(Borrowed connection) throws SQLException;
    }

    /** A shared advisory lock, for one attempt at a job. */
    record RowLock(int table, PostgresQueue.Job job) {}

    private static final Logger LOG = LoggerFactory.getLogger(ReservedConnection.class);
    private static final IdentityHashMap<DataSource, ReservedConnection> BY_POOL = new IdentityHashMap<>();

    private static final String READ_ONLY = "25006";

    /** The longest that a renewal waits for the listener. */
    private static final int LISTEN_MILLIS = 100;

    /** An unused connection is tested so often, which also keeps firewalls and pools from closing it. */
    private static final long TEST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final DataSource pool;
    private final boolean canSpareOne;
    private final Set<User> users = ConcurrentHashMap.newKeySet();

    /** Fair, or the listener would keep it. Guards the fields below. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final Set<RowLock> locks = new HashSet<>();
    private volatile @Nullable Borrowed held;
    private volatile long usedNanos;
    private @Nullable PGConnection session;

    private ReservedConnection(DataSource pool) {
        this.pool = pool;
        this.canSpareOne = !hasOnlyOneConnection(pool);
    }

    /** JDBC cannot tell the size of a pool. These are the properties of HikariCP, Tomcat's pool and DBCP2. */
    private static boolean hasOnlyOneConnection(DataSource pool) {
        for (String property : List.of("MaximumPoolSize", "MaxActive", "MaxTotal")) {
            try {
                if (pool.getClass().getMethod("get" + property).invoke(pool) instanceof Integer size && size == 1) {
                    LOG.warn(
                            "{} is 1, so a job that holds the connection for a lease may run twice. Allow at least 2 connections.",
                            property);
                    return true;
                }
            } catch (ReflectiveOperationException _) {
                LOG.trace("The pool has no {}.", property);
            }
        }
        return false;
    }

    /** Opens no connection yet. */
    static ReservedConnection join(DataSource pool, User user) {
        synchronized (BY_POOL) {
            ReservedConnection reserved = BY_POOL.computeIfAbsent(pool, ReservedConnection::new);
            reserved.users.add(user);
            return reserved;
        }
    }

    /** The last user gives the connection back. */
    void leave(User user) {
        synchronized (BY_POOL) {
            if (!users.remove(user) || !users.isEmpty()) {
                return;
            }
            BY_POOL.remove(pool);
        }
        // Otherwise a thread may wait for the pool; it sees afterwards that no user is left.
        if (held != null) {
            turn.lock();
            try {
                giveBack();
            } finally {
                turn.unlock();
            }
        }
    }

    /** Makes sure that there is a connection, before jobs begin that may take all others. */
    void reserve() throws SQLException {
        if (canSpareOne && (held == null || System.nanoTime() - usedNanos > TEST_NANOS)) {
            use(connection -> connection.query("SELECT 1", row -> true));
        }
    }

    <T> T use(Work<T> work) throws SQLException {
        turn.lock();
        try {
            T result = work.with(held != null ? held : borrow());
            usedNanos = System.nanoTime();
            return result;
        } catch (SQLException e) {
            // After a fail-over, a new connection may lead to the new primary.
            if (READ_ONLY.equals(e.getSQLState()) || !answers()) {
                giveBack();
            }
            throw e;
        } finally {
            if (!canSpareOne || users.isEmpty()) {
                giveBack();
            }
            turn.unlock();
        }
    }

    private boolean answers() {
        try {
            return held != null && held.query("SELECT 1", row -> true).size() == 1;
        } catch (SQLException _) {
            return false;
        }
    }

    private Borrowed borrow() throws SQLException {
        Borrowed connection = Borrowed.from(pool);
        held = connection;
        PGConnection own = canSpareOne ? connection.ownSession() : null;
        session = own;
        if (own != null) {
            connection.execute("LISTEN swell");
            Thread listener = new Thread(() -> listen(connection, own), "swell-postgres-listener");
            listener.setDaemon(true);
            listener.start();
        }
        return connection;
    }

    @SuppressWarnings("ReferenceEquality")
    private void listen(Borrowed connection, PGConnection driver) {
        while (held == connection) {
            turn.lock();
            try {
                if (held == connection) {
                    for (PGNotification notification : driver.getNotifications(LISTEN_MILLIS)) {
                        users.forEach(user -> user.inserted(notification.getParameter()));
                    }
                }
            } catch (SQLException _) {
                giveBack(); // the next take borrows another, or reports why it cannot
            } finally {
                turn.unlock();
            }
        }
    }

    /** Takes or frees an advisory lock. Does nothing behind a pooler, where other clients would inherit it. */
    void setLocked(RowLock lock, boolean isLocked) throws SQLException {
        use(connection -> {
            if (session != null && locks.contains(lock) != isLocked) {
                boolean hasChanged = advisory(connection, lock, isLocked);
                if (isLocked && hasChanged) {
                    locks.add(lock);
                } else {
                    locks.remove(lock);
                }
            }
            return true;
        });
    }

    private static boolean advisory(Borrowed connection, RowLock lock, boolean isLocked) throws SQLException {
        String function = isLocked ? "pg_try_advisory_lock_shared" : "pg_advisory_unlock_shared";
        return connection
                .query(
                        "SELECT " + function + "(?, hashtext(?))",
                        row -> row.getBoolean(1),
                        lock.table(),
                        lock.job().key())
                .contains(true);
    }

    private void giveBack() {
        try (Borrowed connection = held) {
            if (connection != null && session != null) {
                connection.execute("UNLISTEN swell");
                session.getNotifications(); // the driver keeps them until they are read
                for (RowLock lock : locks) {
                    advisory(connection, lock, false);
                }
            }
        } catch (SQLException e) {
            LOG.debug("The reserved connection is broken. cause={}", Failures.rootCause(e));
        } finally {
            held = null;
            session = null;
            locks.clear();
        }
    }
}
