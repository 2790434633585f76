package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty actors with a growing queue, in steps of a millisecond. A report follows every 50 ms. */
final class HarmLimitTest {

    private static final int ACTORS = 20;

    private record Job(int millis, boolean fails) {}

    private record Running(Job job, long endsAt) {}

    private final HarmLimit limit = new HarmLimit();
    private final SplittableRandom random = new SplittableRandom(5);
    private final List<Running> running = new ArrayList<>();
    private Progress step = Progress.NONE;
    private int reportMillis = 50;
    private long now;

    /** @param jobs by the number of jobs that are being done well */
    private Progress play(int seconds, IntFunction<Job> jobs) {
        Progress all = Progress.NONE;
        for (long end = now + 1_000L * seconds; now < end; now++) {
            long failed = running.stream()
                    .filter(it -> it.endsAt <= now && it.job.fails)
                    .count();
            long ended = running.stream().filter(it -> it.endsAt <= now).count();
            running.removeIf(it -> it.endsAt <= now);
            int before = running.size();
            while (running.size() < Math.min(ACTORS, limit.actors())) {
                Job job = jobs.apply(
                        (int) running.stream().filter(it -> !it.job.fails).count());
                running.add(new Running(job, now + job.millis));
            }
            step = step.plus(new Progress(
                    0.001,
                    0.001 * running.size(),
                    running.size() - before,
                    (double) (ended - failed),
                    (double) failed,
                    running.size()));
            if ((now + 1) % reportMillis == 0) {
                limit.advance(now / 1e3);
                limit.observe(step, new HarmLimit.Situation((int) now, ACTORS, ACTORS, 0.1), now / 1e3);
                all = all.plus(step);
                step = Progress.NONE;
            }
        }
        return all;
    }

    private static IntFunction<Job> partner(int lines) {
        return open -> open < lines ? new Job(100, false) : new Job(10, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 7, 12, 19})
    void findsWhatAPartnerTakes(int lines) {
        play(10, partner(lines));
        Progress later = play(120, partner(lines));

        assertThat(later.rate()).isCloseTo(10.0 * lines, withinPercentage(3));
        assertThat(later.failedShare()).isLessThan(0.02);
    }

    @Test
    void followsAPartnerThatTakesMore() {
        play(10, partner(3));
        play(40, partner(ACTORS));

        assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"0.02, 100", "0.1, 100", "0.3, 100", "0.7, 100", "0.3, 5000"})
    void invalidMessagesCostHardlyAnyThroughput(double share, int millis) {
        Progress all = play(600, open -> random.nextDouble() < share ? new Job(1, true) : new Job(millis, false));

        assertThat(all.meanBusy()).isGreaterThan(0.97 * ACTORS);
    }

    @Test
    void anOutageWithoutGrowthCausesNoTrial() {
        reportMillis = 1_000;
        play(5, partner(ACTORS));

        assertThat(play(5, open -> new Job(100, true)).meanBusy()).isGreaterThan(ACTORS - 0.01);
    }

    @Test
    void anOutageUnderALightLoadCausesNoTrial() {
        HarmLimit.Situation calm = new HarmLimit.Situation(0, ACTORS, ACTORS, 0.1);
        for (int second = 1; second < 30; second++) {
            boolean isDown = second > 5 && second < 15;
            limit.observe(isDown ? new Progress(1, 0, 5, 0, 5, 0) : new Progress(1, 0.4, 4, 4, 0, 1), calm, second);

            assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
        }
    }

    @Test
    void allActorsWorkSoonAfterAnOutage() {
        play(5, partner(ACTORS));
        play(3, partner(0));
        play(2, partner(ACTORS));

        assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void fewerActorsWorkAtADatabaseThatDoesLessWithMore() {
        IntFunction<Job> database = open -> new Job((int) (100 * Math.pow(Math.max(1, (open + 1) / 8.0), 2)), false);
        double withAll = play(10, database).rate();
        play(20, database);

        assertThat(play(120, database).rate()).isGreaterThan(1.6 * withAll);
    }

    @Test
    void messagesThatHaveBecomeLongerKeepTheirActors() {
        assertThat(play(120, open -> new Job(500, false)).meanBusy()).isGreaterThan(0.98 * ACTORS);
    }

    @Test
    void aLimitThatNoQueueReachesIsForgotten() {
        play(10, partner(5));
        limit.advance(200);
        assertThat(limit.actors()).isEqualTo(5);

        limit.advance(400);
        assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
    }
}
