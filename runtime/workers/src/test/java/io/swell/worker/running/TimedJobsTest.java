package io.swell.worker.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.JobTally.Timestamps;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TimedJobsTest {

    private static final long GOAL = 10_000;

    private final TimedJobs jobs = new TimedJobs();

    @Test
    void earlyJobsChangeNothingThatIsReported() {
        jobs.begun(OptionalLong.of(5), GOAL, 0);
        JobTally first = jobs.tally(0);
        jobs.begun(OptionalLong.of(4_000), GOAL, 1);

        assertThat(jobs.tally(1)).isEqualTo(first);
    }

    @Test
    void countsALateJobAndKeepsItsWaitForTheNextReport() {
        jobs.begun(OptionalLong.of(12_500), GOAL, 1_999);

        assertThat(jobs.tally(3_500)).isEqualTo(new JobTally(0, Timestamps.PRESENT, 1, 12, "", ""));
        assertThat(jobs.tally(5_000).longestSeconds()).isZero();
    }

    @Test
    void aTimestampFromTheFutureIsNone() {
        jobs.begun(OptionalLong.of(-60_000), GOAL, 0);

        assertThat(jobs.tally(0).timestamps()).isEqualTo(Timestamps.MISSING);
    }
}
