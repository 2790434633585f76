package io.swell.postgres;

import static io.swell.postgres.Jobs.job;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.swell.postgres.PostgresQueue.Job;
import io.swell.worker.Backoff;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

class PostgresQueueTest extends WithPostgres {

    private final IOException failure = new IOException("it's no image");

    private HikariDataSource pool;
    private PostgresQueue queue;
    private PostgresQueue other;

    @BeforeEach
    void addThreeJobs() throws SQLException {
        pool = closing(new HikariDataSource());
        pool.setJdbcUrl(server.url());
        pool.setMinimumIdle(0);
        queue = queue(pool);
        other = queue(pool);
        add(3);
    }

    @Test
    void aJobAgesOnlyWhileItIsDue() throws SQLException {
        sql("UPDATE jobs SET run_at = now() + interval '1 hour'");
        assertThat(queue.backlog().oldest()).isEmpty();

        sql("UPDATE jobs SET run_at = now() - interval '2 hours' WHERE id = 2");
        sql("UPDATE jobs SET run_at = '-infinity' WHERE id = 3");
        assertThat(queue.backlog().oldest().map(Duration::toHours)).hasValue(2L);

        assertThat(queue.take(2).stream().flatMap(job -> queue.dueSince(job).stream()))
                .singleElement()
                .satisfies(
                        due -> assertThat(Duration.between(due, Instant.now()).toMinutes())
                                .isBetween(119L, 125L));
        assertThat(queue.backlog().oldest()).isEmpty();
    }

    @Test
    void skipsJobsThatAreLockedOrLeased() throws SQLException {
        Connection locker = connect();
        sql(locker, "BEGIN; SELECT * FROM jobs WHERE id = 1 FOR UPDATE");

        assertThat(queue.take(1)).containsExactly(job(2, 1));
        assertThat(queue.take(5)).containsExactly(job(3, 1));
        sql(locker, "COMMIT");
        assertThat(queue.backlog().waiting()).isEqualTo(1);
    }

    @Test
    void offersAJobAgainThatIsNeitherDoneNorRenewed() throws SQLException {
        queue.take(3);
        queue.done(job(1, 1));
        endLeases();

        assertThat(queue.renewLeases(List.of(job(2, 1)))).isEmpty();
        assertThat(queue.backlog().waiting()).isEqualTo(1);
        assertThat(queue.take(3)).containsExactly(job(3, 2));
    }

    @Test
    void aFormerOwnerChangesNothingAndLearnsOfItsLoss() throws SQLException {
        add(2);
        queue.take(5);
        endLeases();
        other.take(4);
        List<String> before = sql("SELECT jobs::text FROM jobs WHERE id < 5 ORDER BY id");

        queue.done(job(1, 1));
        queue.failed(job(2, 1), failure);
        queue.release(job(3, 1));

        assertThat(queue.renewLeases(List.of(job(4, 1), job(5, 1)))).containsExactly(job(4, 1));
        assertThat(sql("SELECT jobs::text FROM jobs WHERE id < 5 ORDER BY id")).isEqualTo(before);
    }

    @Test
    void aJobThatFinishesOrDeletesItsOwnRowKeepsItsLease() throws SQLException {
        List<Job> jobs = queue.take(3);
        sql("UPDATE jobs SET done_at = now() WHERE id = 1; DELETE FROM jobs WHERE id = 2");

        assertThat(queue.renewLeases(jobs)).isEmpty();
    }

    @Test
    void aReleasedJobLosesNoAttemptAndIsNotRenewed() throws SQLException {
        List<Job> jobs = queue.take(3);
        queue.release(job(2, 1));
        queue.renewLeases(jobs);

        assertThat(other.take(3)).containsExactly(job(2, 1));
    }

    @Test
    void aReleasedJobGoesBackToTheFront() throws SQLException {
        queue.release(queue.take(1).get(0));

        assertThat(other.take(1)).containsExactly(job(1, 1));
    }

    @Test
    void jobsThatWereTakenAheadGoBackWithTheirAttempt() throws SQLException {
        add(5_000);
        wakeUps(queue);
        String leased = "SELECT id FROM jobs WHERE done_at IS NULL AND attempts > 0";
        Callable<Boolean> hasTakenAhead = () -> {
            queue.doneAll(queue.take(1));
            queue.doneAll(queue.take(1));
            return !sql(leased).isEmpty();
        };

        await().atMost(1, MINUTES).until(hasTakenAhead);
        await().atMost(1, MINUTES)
                .until(() ->
                        queue.renewLeases(List.of()).isEmpty() && sql(leased).isEmpty());

        await().atMost(1, MINUTES).until(hasTakenAhead);
        queue.close();
        assertThat(sql(leased)).isEmpty();
    }

    @Test
    void noJobWaitsForASlotInItsLastAttempt() throws SQLException {
        add(5_000);
        sql("UPDATE jobs SET attempts = 1");
        // A row that was taken ahead and given back looks as before, except for the transaction that wrote it.
        String givenBack = "SELECT id FROM jobs WHERE done_at IS NULL AND xmin::text <> '%s'"
                .formatted(sql("SELECT xmin FROM jobs").get(0));
        wakeUps(queue);

        await("a take of more jobs than were asked for").atMost(1, MINUTES).until(() -> {
            queue.doneAll(queue.take(1));
            queue.doneAll(queue.take(1));
            return !sql(givenBack).isEmpty();
        });

        assertThat(sql("SELECT id FROM jobs WHERE done_at IS NULL AND attempts = 2"))
                .isEmpty();
    }

    @Test
    void aJobThatLocksItsRowBeyondItsLeaseKeepsIt() throws SQLException {
        List<Job> jobs = queue.take(3);
        Connection job = connect();
        sql(job, "BEGIN; UPDATE jobs SET run_at = now() - interval '1 minute' WHERE id = 2");
        assertThat(queue.renewLeases(jobs)).isEmpty();
        sql(job, "COMMIT");

        assertThat(other.take(3)).isEmpty();
        assertThat(other.backlog().waiting()).isZero();

        queue.done(job(2, 1));
        assertThat(sql("SELECT objid FROM pg_locks WHERE locktype = 'advisory'"))
                .isEmpty();
    }

    @Test
    void theLockOfASilentConsumerEndsLikeALease() throws SQLException {
        List<Job> jobs = queue.take(1);
        Connection job = connect();
        sql(job, "BEGIN; UPDATE jobs SET run_at = now() - interval '1 day' WHERE id = 1");
        queue.renewLeases(jobs);
        sql(job, "COMMIT");
        PostgresQueue impatient = closing(new PostgresQueue(pool, "jobs", Duration.ofSeconds(5), 2));

        await().atMost(1, MINUTES).until(() -> impatient.backlog().waiting() == 3);
    }

    @Test
    void retriesAfterPausesThatDouble() throws SQLException {
        sql("DELETE FROM jobs WHERE id = 3; UPDATE jobs SET attempts = 2 WHERE id = 2");
        queue = closing(
                new PostgresQueue(pool, "jobs").withBackoff(new Backoff(Duration.ofDays(4), Duration.ofDays(99))));
        List<Job> jobs = queue.take(2);
        queue.renewLeases(jobs);
        for (Job job : jobs) {
            queue.failed(job, failure);
        }

        List<String> days = sql("SELECT extract(epoch FROM run_at - now()) / 86400 FROM jobs ORDER BY id");
        assertThat(Double.parseDouble(days.get(0))).isBetween(2.9, 4.0);
        assertThat(Double.parseDouble(days.get(1))).isBetween(11.9, 16.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10 minutes", "3 days"})
    void aFailedJobRunsAgainAtTheTimeThatItSet(String delay) throws SQLException {
        queue.take(2);
        List<String> wanted = sql("UPDATE jobs SET run_at = now() + '" + delay + "' WHERE id < 3 RETURNING run_at");
        queue.renewLeases(List.of(job(2, 1)));
        queue.renewLeases(List.of(job(2, 1)));
        queue.failed(job(1, 1), failure);
        queue.failed(job(2, 1), failure);

        assertThat(sql("SELECT run_at FROM jobs WHERE id < 3")).isEqualTo(wanted);
    }

    @Test
    void jobsAreDeadWithAReasonAfterFailuresAndAfterCrashesAndCanRunAgain() throws Exception {
        for (Job job : queue.take(3)) {
            queue.failed(job, failure);
        }
        endLeases();
        queue.take(3);
        queue.failed(job(1, 2), failure);
        endLeases();
        queue.renewLeases(List.of(job(3, 2)));

        assertThat(other.backlog())
                .extracting(backlog -> backlog.waiting(), backlog -> backlog.dead())
                .containsExactly(0L, 2L);
        assertThat(sql("SELECT error FROM jobs ORDER BY id"))
                .containsExactly(
                        "java.io.IOException: it's no image",
                        "attempt 2 ended without a result: its node died or lost the lease",
                        null);
        assertThat(queue.renewLeases(List.of(job(2, 2)))).containsExactly(job(2, 2));

        sql(documented("UPDATE"));
        assertThat(other.take(3)).containsExactlyInAnyOrder(job(1, 1), job(2, 1));
    }

    @Test
    void aJobComesWithTheColumnsThatWereAskedFor() throws SQLException {
        sql("""
                ALTER TABLE jobs ADD "Body" jsonb DEFAULT '{"a": 1}', ADD tags text[] DEFAULT '{x,y}', ADD size int,
                  ADD sent timestamptz DEFAULT '2020-01-02 03:04Z'""");
        Job job = closing(queue.withColumns("Body", "tags", "size", "sent"))
                .take(1)
                .get(0);

        assertThat(job.get("Body", String.class)).isEqualTo("{\"a\": 1}");
        assertThat(job.get("tags", String[].class)).containsExactly("x", "y");
        assertThat(job.get("size", Integer.class)).isNull();
        assertThat(job.get("sent", OffsetDateTime.class)).isEqualTo("2020-01-02T03:04Z");
        assertThatThrownBy(() -> job.get("error", String.class)).hasMessageContaining("withColumns");
    }

    @Test
    void anInsertWakesTheReplicaAlsoAfterTheServerWasAway() throws Exception {
        PGSimpleDataSource direct = new PGSimpleDataSource();
        direct.setUrl(server.url());
        queue = queue(direct);
        Semaphore wakeUps = wakeUps(queue);
        queue.take(1);
        add(1);
        assertThat(wakeUps.tryAcquire(1, MINUTES)).isTrue();

        server.stop();
        assertThatThrownBy(queue::backlog).isInstanceOf(SQLException.class);
        server.start();
        admin = connect();

        await().atMost(1, MINUTES).ignoreExceptions().until(() -> queue.take(5).size() == 3);
        await().atMost(1, MINUTES).until(() -> {
            queue.take(1);
            add(1);
            return wakeUps.tryAcquire();
        });
    }
}
