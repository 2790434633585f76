package io.swell.node.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.measure.WaitingJobs.Begun;
import io.swell.shared.protocol.JobAges;
import io.swell.shared.protocol.JobTally;
import io.swell.worker.Backlog;
import io.swell.worker.Backlog.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobWaitsTest {

    private final JobWaits waits = new JobWaits();
    private Begun begun = Begun.NONE;
    private double goal = 10;
    private int slots;
    private int now;

    private void read(Backlog backlog, long arrived) {
        begun = begun.plus(read(waits, backlog, arrived, slots, now++, goal));
    }

    @ParameterizedTest(name = "goal {0} s, seed {1}")
    @CsvSource({"2, 1", "30, 2", "200, 3"})
    void agreesWithEachJobsClockThoughBeginningsAreReportedLate(int goalSeconds, long seed) {
        goal = goalSeconds;
        Random random = new Random(seed);
        JobArrivals arrivals = new JobArrivals(false);
        Queue<Double> queue = new ArrayDeque<>();
        long[] begunBy = new long[2_001];
        long late = 0;
        for (int second = 0; second < 2_000; second++) {
            long reported = begunBy[Math.max(0, second - 1 - random.nextInt(2))];
            read(Backlog.of(queue.size()), arrivals.next(queue.size(), reported));
            assertThat((double) waits.ages().oldestSeconds())
                    .isCloseTo(queue.isEmpty() ? 0 : second - queue.element(), within(15.0));
            begunBy[second + 1] = begunBy[second];
            for (int step = 0; step < 100; step++) {
                double time = second + step / 100.0;
                if (random.nextDouble() < (second < 300 ? 0.2 : 0.05)) {
                    queue.add(time);
                }
                if (step % 10 == 0 && !queue.isEmpty()) {
                    late += time - queue.remove() > goal ? 1 : 0;
                    begunBy[second + 1]++;
                }
            }
        }

        assertThat(late).isGreaterThan(1_000);
        assertThat((double) begun.late() / begun.jobs()).isCloseTo((double) late / begunBy[2_000], within(0.02));
    }

    @Test
    void quickPartitionsDoNotHideASlowOne() {
        for (long second = 0; second <= 60; second++) {
            Partition slow = new Partition("slow", 2 * second, second, Optional.empty());
            Partition quick = new Partition("quick", 100 * second, 0, Optional.empty());
            read(Backlog.of(second).byPartition(List.of(slow, quick)), 102);
        }

        assertThat(waits.ages()).isEqualTo(new JobAges(29, false, 1));
        assertThat(begun).isEqualTo(new Begun(6_060, 40));
    }

    @ParameterizedTest
    @CsvSource({"0, 60, 8", "3, 60, 5", "8, 0, 0"})
    void theFirstJobOfAPartitionWaitsOnlyIfThereIsNoSlotForIt(int running, long oldest, long late) {
        slots = running;
        readEightPartitions(0, 0);
        for (int second = 0; second <= 60; second++) {
            readEightPartitions(1, 1);
        }
        assertThat(waits.ages().oldestSeconds()).isEqualTo(oldest);

        readEightPartitions(1, 0);
        assertThat(begun).isEqualTo(new Begun(8, late));
    }

    private void readEightPartitions(long end, long lag) {
        List<Partition> all = IntStream.range(0, 8)
                .mapToObj(number -> new Partition("p" + number, end, lag, Optional.empty()))
                .toList();
        read(Backlog.of(8 * lag).byPartition(all), 0);
    }

    @Test
    void aNewReaderTakesTheAgeFromTheQueue() {
        for (int second = 0; second < 30; second++) {
            read(Backlog.of(80).oldest(Duration.ofSeconds(8)), 10);
            assertThat(waits.ages()).isEqualTo(new JobAges(8, false, 0));
        }

        assertThat(begun.late()).isZero();
    }

    @Test
    void otherwiseItSaysThatJobsMayBeOlder() {
        read(Backlog.of(5), 0);
        read(Backlog.of(5), 4);
        assertThat(waits.ages()).isEqualTo(new JobAges(1, true, 0));

        read(Backlog.of(4), 0);
        assertThat(waits.ages().mayBeOlder()).isFalse();
    }

    @Test
    void aBackdatedJobWaitsOnlySinceItsArrival() {
        read(Backlog.of(0), 0);
        read(Backlog.of(1).oldest(Duration.ofDays(1)), 1);
        assertThat(waits.ages().oldestSeconds()).isEqualTo(1);

        read(Backlog.of(0), 0);
        assertThat(begun).isEqualTo(new Begun(1, 0));
    }

    @Test
    void aJobThatOthersOvertakeIsOldButMakesNoneOfThemLate() {
        for (int second = 0; second <= 60; second++) {
            read(Backlog.of(1).oldest(Duration.ofSeconds(second)), 10);
        }

        assertThat(waits.ages().oldestSeconds()).isEqualTo(60);
        assertThat(begun.late()).isZero();
    }

    private static Begun read(JobWaits waits, Backlog backlog, long arrived, long slots, double now, double goal) {
        return waits.read(new QueueReading(backlog, JobTally.NONE, slots, now, goal), arrived);
    }
}
