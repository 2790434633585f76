package io.swell.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.postgres.PostgresQueue.Job;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(value = "isInstalled", disabledReason = "PostgreSQL is not installed, so PostgresQueue is not tested")
class PostgresQueueTest {

    private static PostgresServer server;

    private PostgresQueue queue;

    static boolean isInstalled() {
        return PostgresServer.installed().isPresent();
    }

    @BeforeAll
    static void start() throws Exception {
        server = new PostgresServer(PostgresServer.installed().orElseThrow());
        server.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.remove();
    }

    @BeforeEach
    void addThreeJobs() throws SQLException {
        queue = new PostgresQueue(server.database(), "jobs", Duration.ofHours(1), 2);
        update(
                """
                DROP TABLE IF EXISTS jobs;
                CREATE TABLE jobs (id bigserial PRIMARY KEY, run_at timestamptz NOT NULL DEFAULT now(),
                  attempts int NOT NULL DEFAULT 0, done_at timestamptz, error text);
                INSERT INTO jobs SELECT generate_series(1, 3), now() - interval '1 hour'
                """);
    }

    @Test
    void skipsJobsThatAreLockedOrLeased() throws SQLException {
        try (Connection other = server.database().getConnection();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT * FROM jobs WHERE id = 1 FOR UPDATE");

            assertThat(queue.take(1)).containsExactly(new Job(2, 1));
            assertThat(queue.take(5)).containsExactly(new Job(3, 1));
        }
        assertThat(queue.backlog().waiting()).isEqualTo(1);
    }

    @Test
    void offersAJobAgainThatIsNeitherDoneNorRenewed() throws SQLException {
        queue.take(3);
        queue.done(new Job(1, 1));
        endLeases();
        queue.renew(List.of(new Job(2, 1)));

        assertThat(queue.backlog().waiting()).isEqualTo(1);
        assertThat(queue.take(3)).containsExactly(new Job(3, 2));
    }

    @Test
    void onlyTheLatestAttemptCanReleaseAJob() throws SQLException {
        queue.take(3);
        endLeases();
        queue.take(3);
        queue.release(new Job(1, 1));
        queue.release(new Job(2, 2));

        assertThat(queue.take(3)).containsExactly(new Job(2, 2));
    }

    @Test
    void keepsTheErrorOfAJobThatFailedTooOften() throws SQLException {
        for (int attempt = 0; attempt < 2; attempt++) {
            queue.failed(queue.take(1).get(0), new IOException("it's no image"));
            endLeases();
        }

        assertThat(queue.backlog().waiting()).isEqualTo(2);
        assertThat(update("DELETE FROM jobs WHERE error LIKE '%it''s no image'"))
                .isEqualTo(1);
    }

    @Test
    void failsWhileTheServerIsAwayAndThenGoesOn() throws Exception {
        queue.take(1);
        server.stop();
        assertThatThrownBy(queue::backlog).isInstanceOf(SQLException.class);
        server.start();

        assertThat(queue.take(3)).hasSize(2);
    }

    @Test
    void refusesATableThatIsNoName() {
        assertThatThrownBy(() -> new PostgresQueue(server.database(), "my jobs;"))
                .hasMessageStartingWith("table must be a name");
    }

    private static void endLeases() throws SQLException {
        update("UPDATE jobs SET run_at = run_at - interval '2 hours'");
    }

    private static int update(String sql) throws SQLException {
        try (Connection connection = server.database().getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }
}
