package io.swell.postgres;

import static io.swell.postgres.Jobs.job;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.swell.postgres.PostgresQueue.Job;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

class JobTableTest extends WithPostgres {

    private final PGSimpleDataSource database = new PGSimpleDataSource();

    @BeforeEach
    void nameTheServer() {
        database.setUrl(server.url());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    order            | "order"    | uuid        | gen_random_uuid()        | timestamptz
                    public."Job ?%s" | "Job ?%s"  | text        | concat('it''s {"a", \\b}', n)| timestamp(3)
                    PUBLIC.Aufträge  | aufträge   | char(8)     | concat('k', n)           | timestamptz(0)
                    given            | given      | numeric(12) | n                        | timestamptz
                    """)
    void worksWithOtherNamesAndTypes(String name, String created, String keyType, String key, String time)
            throws SQLException {
        sql("CREATE TABLE " + created + " (id " + keyType + " PRIMARY KEY, run_at " + time
                + " DEFAULT now() - interval '1 s', attempts smallint DEFAULT 0, done_at timestamp, error varchar(9));"
                + "INSERT INTO " + created + " SELECT " + key + " FROM generate_series(1, 3) n");
        PostgresQueue queue = closing(new PostgresQueue(database, name, LEASE, 1));
        assertThat(queue.backlog().waiting()).isEqualTo(3);

        List<Job> jobs = queue.take(3);
        assertThat(queue.renewLeases(jobs)).isEmpty();
        queue.done(jobs.get(0));
        queue.failed(jobs.get(1), new Error());
        queue.release(jobs.get(2));

        assertThat(sql("SELECT id::text FROM " + created + " WHERE done_at IS NOT NULL"))
                .containsExactly(jobs.get(0).key());
        assertThat(sql("SELECT error FROM " + created + " WHERE run_at = 'infinity'"))
                .containsExactly("java.lang");
        await().atMost(1, MINUTES).until(() -> queue.take(3).equals(List.of(jobs.get(2))));
    }

    @Test
    void namesAllThatATableLacksChangesNothingAndRecoversAfterAMigration() throws SQLException {
        add(1);
        sql("ALTER TABLE jobs DROP error, ALTER run_at TYPE date");
        PostgresQueue queue = closing(queue(database).withColumns("body"));

        assertThatThrownBy(() -> queue.take(1))
                .hasMessage("table \"jobs\" cannot be a queue: run_at must be timestamptz, was: date;"
                        + " it has no column error; it has no column body");
        sql("ALTER TABLE jobs ADD error text, ADD body text, ALTER run_at TYPE timestamptz");
        assertThat(queue.take(1)).containsExactly(job(1, 1));
    }

    @Test
    void refusesATableThatIsMissingOrNoName() {
        assertThatThrownBy(new PostgresQueue(database, "app.jobs")::backlog)
                .hasMessageStartingWith("table \"app\".\"jobs\" does not exist");
        assertThatThrownBy(() -> new PostgresQueue(database, "my jobs;"))
                .hasMessageStartingWith("table must be a name");
    }

    @Test
    void aServerThatOnlyReadsFailsTheBacklogAndEachTake() {
        database.setOptions("-c default_transaction_read_only=on");
        PostgresQueue queue = queue(database);

        assertThatThrownBy(queue::backlog).hasMessageContaining("read-only");
        assertThatThrownBy(() -> queue.take(1)).hasMessageContaining("read-only");
    }

    @Test
    void aTableOfVersion02WorksAndTheWarningNamesTheBetterIndex() throws SQLException {
        assertThat(table().warnings()).isEmpty();
        assertThat(table().hasTrigger()).isTrue();
        sql(TABLE_OF_0_2);
        add(3);
        sql("UPDATE jobs SET attempts = 2, error = 'given up by 0.2' WHERE id = 1");
        PostgresQueue queue = queue(database);

        assertThat(queue.take(1)).containsExactly(job(2, 1));
        assertThat(queue.backlog().dead()).isEqualTo(1);
        assertThat(sql("SELECT error FROM jobs WHERE id = 1")).containsExactly("given up by 0.2");

        String warning = table().warnings().get(0);
        sql(warning.substring(warning.indexOf("CREATE INDEX")));
        assertThat(table().warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void countsALongBacklogAsItChanges(boolean hasNewIndex) throws SQLException {
        if (!hasNewIndex) {
            sql(TABLE_OF_0_2);
        }
        add(16_000);
        PostgresQueue queue = queue(database);
        assertThat(queue.backlog().waiting()).isEqualTo(16_000);

        queue.take(7);
        add(100);
        assertThat(queue.backlog().waiting()).isEqualTo(16_093);
    }

    @Test
    void readsNoRowsThatAreDelayedOrDeadEvenWithOldStatistics() throws SQLException {
        sql("""
                ALTER TABLE jobs SET (autovacuum_enabled = off);
                CREATE INDEX ON jobs (id) WHERE done_at IS NULL;
                INSERT INTO jobs (done_at) SELECT now() FROM generate_series(1, 1000);
                ANALYZE jobs;
                INSERT INTO jobs (run_at) SELECT now() + '1 day' FROM generate_series(1, 10000);
                INSERT INTO jobs (run_at, attempts, error) SELECT 'infinity', 2, '' FROM generate_series(1, 10000)""");
        add(10_000);
        try (PostgresQueue queue = new PostgresQueue(database, "jobs")) {
            List<Job> jobs = queue.take(4);
            queue.renewLeases(jobs);
            queue.doneAll(jobs.subList(0, 2));
            queue.failed(jobs.get(2), new Error());
            queue.release(jobs.get(3));
        }

        String statistic = "SELECT %s FROM pg_stat_user_tables WHERE relname = 'jobs'";
        await().atMost(1, MINUTES)
                .until(() -> sql(statistic.formatted("n_tup_upd")).contains("12"));
        assertThat(Long.parseLong(
                        sql(statistic.formatted("seq_tup_read + idx_tup_fetch")).get(0)))
                .isLessThan(200);
    }

    private JobTable table() throws SQLException {
        try (Borrowed connection = Borrowed.from(database)) {
            return JobTable.read(connection, "jobs", List.of());
        }
    }
}
