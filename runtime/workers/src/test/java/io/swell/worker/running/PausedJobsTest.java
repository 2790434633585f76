package io.swell.worker.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.shared.measure.Pauses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausedJobsTest {

    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest(name = "goal {0} s, readings that show {1} and {2}")
    @CsvSource({"1, 0, 0, 75", "1, 40, 0, 75", "1, 30, 40, 75", "1, 60, 40, 100", "5, 0, 0, 0", "0, 0, 0, 0"})
    void countsEachLateJobOnceAfterAPauseOfFourSeconds(long goal, long first, long second, long late) {
        Pauses pauses = new Pauses();
        PausedJobs jobs = new PausedJobs(now -> pauses);
        jobs.lateAfter(goal * SECOND);

        pauses.add(0, 4 * SECOND);
        for (int job = 0; job < 100; job++) {
            jobs.begun(4 * SECOND);
        }

        assertThat(jobs.lateAtReading(first) + jobs.lateAtReading(second)).isCloseTo(late, withinPercentage(3));
        assertThat(jobs.lateAtReading(7)).isEqualTo(7);
    }
}
