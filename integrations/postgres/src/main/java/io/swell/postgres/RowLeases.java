package io.swell.postgres;

import io.swell.postgres.PostgresQueue.Job;
import io.swell.postgres.ReservedConnection.RowLock;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases on the rows that one replica works on. A lease is the row's {@code run_at}, and belongs to the attempt that the
 * row counts.
 *
 * <p>A row that its job has locked cannot be renewed, and its lease may have ended by the time the job commits. An advisory lock
 * stands in until the next renewal. Other consumers respect that lock while its session has been active within a lease, so it ends
 * like a lease if this process freezes.
 */
final class RowLeases {

    /**
     * @param until the {@code run_at} that this consumer last wrote; any other was set by the job
     * @param wanted a {@code run_at} that the job has set, and that a renewal had to replace
     * @param dueSince the {@code run_at} before the take, by this JVM's clock
     */
    record Lease(
            String until, @Nullable String wanted, long takenNanos, long confirmedNanos, Optional<Instant> dueSince) {}

    private record Renewal(Job job, boolean exists, boolean isOwn, boolean isRenewed, String before, String until) {}

    private static final String RENEW = """
            WITH swell_given AS (SELECT * FROM %2$s),
            swell_renewed AS (
              UPDATE %1$s SET run_at = greatest(run_at, %3$s) WHERE id = ANY (ARRAY(
                SELECT id FROM %1$s job JOIN swell_given USING (id, attempts) FOR NO KEY UPDATE OF job SKIP LOCKED))
              RETURNING id)
            SELECT swell_given.n, job.id IS NOT NULL, job.attempts = swell_given.attempts AND NOT (%4$s),
              swell_given.id IN (SELECT id FROM swell_renewed), job.run_at::text, %3$s::text
            FROM swell_given LEFT JOIN %1$s job ON job.id = swell_given.id""";

    private final ReservedConnection reserved;
    private final long millis;
    private final Map<Job, Lease> leases = new ConcurrentHashMap<>();
    private final Map<Job, RowLock> locks = new ConcurrentHashMap<>();

    RowLeases(ReservedConnection reserved, long millis) {
        this.reserved = reserved;
        this.millis = millis;
    }

    void begin(Job job, String until, Optional<Instant> dueSince) {
        long now = System.nanoTime();
        leases.put(job, new Lease(until, null, now, now, dueSince));
    }

    Optional<Instant> dueSince(Job job) {
        return Optional.ofNullable(leases.get(job)).flatMap(Lease::dueSince);
    }

    /** Returns the jobs whose leases are lost. */
    synchronized List<Job> renew(JobTable table, List<Job> running) throws SQLException {
        List<Job> jobs = running.stream().filter(leases::containsKey).toList();
        String sql = RENEW.formatted(table.name(), table.given(), table.after("" + millis), JobTable.DEAD);
        return reserved.use(connection -> {
            List<Job> lost = new ArrayList<>();
            for (Renewal renewal : connection.query(
                    sql,
                    row -> new Renewal(
                            jobs.get(row.getInt(1) - 1),
                            row.getBoolean(2),
                            row.getBoolean(3),
                            row.getBoolean(4),
                            row.getString(5),
                            row.getString(6)),
                    keys(jobs),
                    attempts(jobs))) {
                if (!keep(table, renewal)) {
                    lost.add(renewal.job());
                    end(renewal.job());
                }
            }
            return lost;
        });
    }

    private boolean keep(JobTable table, Renewal renewal) throws SQLException {
        Job job = renewal.job();
        long now = System.nanoTime();
        Lease lease = leases.get(job);
        if (lease == null) {
            return true; // acknowledged meanwhile
        }
        // A row that is gone within the lease was deleted by its job. Later, another consumer may have done it.
        if (renewal.exists()
                ? !renewal.isOwn()
                : now - lease.confirmedNanos() > TimeUnit.MILLISECONDS.toNanos(millis)) {
            return false;
        }
        if (renewal.isRenewed()) {
            String wanted = renewal.before().equals(lease.until()) ? lease.wanted() : renewal.before();
            leases.replace(job, new Lease(renewal.until(), wanted, lease.takenNanos(), now, lease.dueSince()));
        } else {
            leases.replace(job, new Lease(lease.until(), lease.wanted(), lease.takenNanos(), now, lease.dueSince()));
        }
        if (renewal.exists() && !renewal.isRenewed()) {
            reserved.setLocked(locks.computeIfAbsent(job, locked -> new RowLock(table.oid(), job)), true);
            if (leases.containsKey(job)) {
                return true;
            }
        }
        unlock(job);
        return true;
    }

    /** Waits for a renewal that is under way, and lets no other follow. */
    synchronized @Nullable Lease stopRenewing(Job job) {
        return leases.remove(job);
    }

    /** Call this after the job's result is stored. */
    @Nullable
    Lease end(Job job) throws SQLException {
        Lease lease = leases.remove(job);
        unlock(job);
        return lease;
    }

    void endAll() throws SQLException {
        for (Job job : locks.keySet()) {
            end(job);
        }
    }

    private void unlock(Job job) throws SQLException {
        RowLock lock = locks.get(job);
        if (lock != null) {
            reserved.setLocked(lock, false);
            locks.remove(job);
        }
    }

    static String[] keys(List<Job> jobs) {
        return jobs.stream().map(Job::key).toArray(String[]::new);
    }

    static int[] attempts(List<Job> jobs) {
        return jobs.stream().mapToInt(Job::attempt).toArray();
    }
}
