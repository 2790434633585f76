package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.controller.load.throughput.ThroughputWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.LongToIntFunction;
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
    private ThroughputWindow step = ThroughputWindow.EMPTY;
    private int reportMillis = 50;
    private double usualSeconds = 0.1;

    /** After which a limit reaches the routers. */
    private int delayMillis;

    private final Deque<Integer> limitsUnderWay = new ArrayDeque<>();

    private LongToIntFunction queue = millis -> (int) millis;
    private long now;

    /** @param jobs by the number of jobs that are being done well */
    private ThroughputWindow play(int seconds, IntFunction<Job> jobs) {
        ThroughputWindow all = ThroughputWindow.EMPTY;
        for (long end = now + 1_000L * seconds; now < end; now++) {
            long failed = running.stream()
                    .filter(it -> it.endsAt <= now && it.job.fails)
                    .count();
            long ended = running.stream().filter(it -> it.endsAt <= now).count();
            running.removeIf(it -> it.endsAt <= now);
            int before = running.size();
            limitsUnderWay.add(limit.actors());
            int most = limitsUnderWay.size() > delayMillis ? limitsUnderWay.remove() : ACTORS;
            while (running.size() < Math.min(ACTORS, most)) {
                Job job = jobs.apply(
                        (int) running.stream().filter(it -> !it.job.fails).count());
                running.add(new Running(job, now + job.millis));
            }
            step = step.plus(new ThroughputWindow(
                    0.001, running.size() - before, ended - failed, failed, 0, 0.001 * running.size(), false));
            if ((now + 1) % reportMillis == 0) {

                limit.observe(
                        step, new HarmLimit.Situation(queue.applyAsInt(now), running.size(), ACTORS, usualSeconds));
                all = all.plus(step);
                step = ThroughputWindow.EMPTY;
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
        ThroughputWindow later = play(120, partner(lines));

        assertThat(later.rate()).isCloseTo(10.0 * lines, withinPercentage(3));
        assertThat((double) later.failures() / (double) later.ended()).isLessThan(0.02);
    }

    @ParameterizedTest
    @CsvSource({"100, 5", "400, 5", "900, 5", "900, 1"})
    void refusalsBeforeACutHasArrivedAreNoOutage(int millis, int proven) {
        delayMillis = millis;
        limit.observe(
                new ThroughputWindow(1, 10, 10, 0, 0, proven, false), new HarmLimit.Situation(0, proven, proven, 0.1));
        queue = time -> 100_000 - (int) time / 20;
        play(30, partner(5));

        assertThat(limit.actors()).isEqualTo(5);
    }

    @Test
    void followsAPartnerThatTakesFewer() {
        play(5, partner(ACTORS));
        play(15, partner(4));

        assertThat(limit.actors()).isEqualTo(4);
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
        ThroughputWindow all =
                play(600, open -> random.nextDouble() < share ? new Job(1, true) : new Job(millis, false));

        assertThat(all.atOnce()).isGreaterThan(0.97 * ACTORS);
    }

    @Test
    void anOutageWithoutGrowthCausesNoTrial() {
        reportMillis = 1_000;
        play(5, partner(ACTORS));

        assertThat(play(5, open -> new Job(100, true)).atOnce()).isGreaterThan(ACTORS - 0.01);
    }

    @Test
    void anOutageUnderALightLoadCausesNoTrial() {

        for (int second = 1; second < 30; second++) {
            boolean isDown = second > 5 && second < 15;
            limit.observe(
                    isDown
                            ? new ThroughputWindow(1, 5, 0, 5, 0, 0, false)
                            : new ThroughputWindow(1, 4, 4, 0, 0, 0.4, false),
                    new HarmLimit.Situation(0, isDown ? 0 : 1, ACTORS, 0.1));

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
        assertThat(play(120, open -> new Job(500, false)).atOnce()).isGreaterThan(0.98 * ACTORS);
    }

    @Test
    void aBatchThatDrainsLosesNoMessageToFurtherTries() {
        queue = millis -> 100_000 - (int) millis / 20;
        play(10, partner(5));

        assertThat(play(600, partner(5)).failures()).isZero();
        assertThat(limit.actors()).isEqualTo(5);
    }

    @Test
    void aLimitOfAnEarlierHourIsTriedAgain() {
        queue = millis -> 100_000 - (int) millis / 20;
        play(10, partner(5));
        limit.observe(new ThroughputWindow(3_600, 0, 0, 0, 0, 0, false), new HarmLimit.Situation(0, 0, ACTORS, 0.1));
        play(2, partner(ACTORS));

        assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void anOutageCostsLongJobsNoActorThatHasWorked() {
        IntFunction<Job> longJobs = open -> new Job(3_500 + random.nextInt(1_000), false);
        usualSeconds = 4;
        play(10, longJobs);
        play(3, partner(0));

        assertThat(play(10, longJobs).atOnce()).isGreaterThan(ACTORS - 0.01);
    }

    @Test
    void aCutThatTheEndOfAnOutageConfirmsIsUndoneInOneStep() {
        IntFunction<Job> longJobs = open -> new Job(4_000, false);
        queue = millis -> 100_000 - (int) millis / 20;
        play(1, open -> now < 45 ? new Job(10, true) : longJobs.apply(open));
        Set<Integer> limits = new LinkedHashSet<>();
        for (int second = 0; second < 60; second++) {
            limits.add(limit.actors());
            play(1, longJobs);
        }

        assertThat(limits).containsExactly(ACTORS / 2, ACTORS / 2 + 1, Integer.MAX_VALUE);
        assertThat(limit.actors()).isEqualTo(Integer.MAX_VALUE);
    }
}
