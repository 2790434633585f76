package io.swell.node.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.workers.WaitEvidence.Verdict;
import io.swell.shared.protocol.JobAges;
import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.JobTally.Timestamps;
import io.swell.worker.Backlog;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WaitEvidenceTest {

    private static final int GOAL = 30;
    private static final Backlog SOME = Backlog.of(50);

    private final WaitEvidence evidence = new WaitEvidence();
    private int now;

    private Verdict read(Backlog backlog, JobTally jobs, long lateByCounts, long oldest) {
        return evidence.judge(
                new QueueReading(backlog, jobs, 4, now++, GOAL), lateByCounts, new JobAges(oldest, false, 0));
    }

    private static JobTally timed(long late, long longest) {
        return new JobTally(0, Timestamps.PRESENT, late, longest, "", "");
    }

    @Test
    void timestampsTakePrecedenceOverCounts() {
        read(SOME, timed(100, 29), 0, 29);

        assertThat(read(SOME, timed(107, 31), 2, 29).late()).isEqualTo(7);
        assertThat(read(SOME, timed(107, 29), 5, 31).late()).isZero();
    }

    @Test
    void theOldTimestampsOfAReplayMakeNoJobLate() {
        read(SOME, timed(0, 0), 0, 15);

        assertThat(read(SOME, timed(40, 86_400), 0, 15).late()).isZero();
    }

    @Test
    void aClockThatIsAheadHidesNoLateJob() {
        for (long longestByTimestamps : new long[] {0, 25}) {
            read(SOME, timed(0, longestByTimestamps), 0, 40);

            assertThat(read(SOME, timed(0, longestByTimestamps), 5, 40).late()).isEqualTo(5);
        }
        assertThat(read(SOME, timed(1, 31), 5, 40).late()).isEqualTo(5);
    }

    @Test
    void aLateJobCountsOnceIfItsTimestampArrivesAfterTheCounts() {
        read(SOME, timed(0, 0), 0, 40);

        long late = read(SOME, timed(0, 0), 2, 40).late()
                + read(SOME, timed(0, 0), 0, 41).late()
                + read(SOME, timed(2, 40), 0, 42).late();

        assertThat(late).isEqualTo(2);
        assertThat(read(SOME, timed(5, 42), 3, 42).late()).isEqualTo(3);
    }

    @Test
    void countsThatLagDoNotOverruleTrueTimestamps() {
        Backlog lagging = SOME.traits(Set.of(Backlog.Trait.TRUE_TIMESTAMPS));
        read(lagging, timed(0, 0), 0, 60);

        assertThat(read(lagging, timed(0, 0), 9, 60).late()).isZero();
    }

    @Test
    void trueTimestampsCorrectCountsThatLag() {
        Backlog lagging = SOME.traits(Set.of(Backlog.Trait.TRUE_TIMESTAMPS));
        read(lagging, timed(0, 0), 0, 1);
        Verdict verdict = read(lagging, timed(9, 62), 0, 2);

        assertThat(verdict.late()).isEqualTo(9);
        assertThat(verdict.ages().oldestSeconds()).isEqualTo(62);
    }

    @Test
    void countsDecideWhileAProcessHasNoTally() {
        read(SOME, timed(0, 0), 0, 31);

        assertThat(read(SOME, timed(3, 31).plus(JobTally.UNKNOWN), 8, 31).late())
                .isEqualTo(8);
    }

    @Test
    void disorderIsADoubtOnlyIfTheQueueWasNotEmptyWithinTheGoal() {
        JobTally jobs = new JobTally(0, Timestamps.MISSING, 0, 0, "messages have priorities", "");
        while (now <= 3 * GOAL) {
            assertThat(read(now % GOAL == 0 && now < 3 * GOAL ? Backlog.of(0) : SOME, jobs, 0, 5)
                            .ages()
                            .unmeasured())
                    .isEmpty();
        }

        assertThat(read(SOME, jobs, 0, 5).ages().unmeasured().orElseThrow()).endsWith("messages have priorities");
        assertThat(read(Backlog.of(0), jobs, 0, 0).ages().unmeasured()).isPresent();
        now += 300;
        assertThat(read(Backlog.of(0), jobs, 0, 0).ages().unmeasured()).isEmpty();
    }

    @Test
    void jobsOfUnknownAgeLeaveADoubtAfterTheyHaveBegun() {
        evidence.judge(new QueueReading(SOME, JobTally.UNKNOWN, 4, now++, GOAL), 0, new JobAges(0, true, 0));

        assertThat(read(Backlog.of(0), JobTally.UNKNOWN, 0, 0).ages().unmeasured())
                .isPresent();
    }
}
