package io.swell.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.queues.WorkerFaults.Account;
import io.swell.bench.queues.WorkerFaults.Seen;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkerFaultsTest {

    @Test
    void aRunWithoutAnEndLastsUntilItsNodeWasKilled() {
        List<String> output = List.of(
                "job begun 1 10",
                "WARN a line of the log",
                "job begun 2 11",
                "job done 1 20",
                "job begun 3 21",
                "job interrupted 3 25");

        assertThat(JobRun.in(output, 99))
                .containsExactlyInAnyOrder(
                        new JobRun(1, 10, 20, true), new JobRun(2, 11, 99, false), new JobRun(3, 21, 25, false));
    }

    @Test
    void findsLostJobsAndRunsAtTheSameTime() {
        Account account = new Account(
                6,
                Set.of(5L),
                List.of(
                        new Seen(new JobRun(0, 0, 10, false), false),
                        new Seen(new JobRun(0, 11, 20, true), false),
                        new Seen(new JobRun(1, 0, 10, true), false),
                        new Seen(new JobRun(1, 9, 20, true), false),
                        new Seen(new JobRun(2, 0, 50, false), true),
                        new Seen(new JobRun(2, 30, 40, true), false),
                        new Seen(new JobRun(3, 0, 10, false), false)));

        assertThat(account.lost()).isEqualTo(2);
        assertThat(account.repeated()).isEqualTo(3);
        assertThat(account.overlaps(false)).isEqualTo(1);
        assertThat(account.overlaps(true)).isEqualTo(1);
    }
}
