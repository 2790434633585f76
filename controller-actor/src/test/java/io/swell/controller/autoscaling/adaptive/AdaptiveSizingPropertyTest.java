package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.account.LoadAccount;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties that hold under any load, even if counters are wrong. */
class AdaptiveSizingPropertyTest {

    private static final int MOST = 40;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void staysWithinItsBoundsForAnyInput(long seed) {
        Random random = new Random(seed);
        AdaptiveSizing sizing = new AdaptiveSizing(
                0.1 + random.nextDouble(),
                0.001 + 0.1 * random.nextDouble(),
                1 + random.nextInt(20),
                MOST,
                random.nextInt(MOST));
        LoadAccount account = Facts.ofSlots(1).account();
        for (int i = 0; i < 20_000; i++) {
            double seconds = random.nextInt(50) == 0 ? Math.pow(10, 9 * random.nextDouble() - 3) : 0.5;
            int target = sizing.observe(
                    new Interval(
                            seconds,
                            any(random),
                            any(random),
                            any(random),
                            any(random),
                            any(random),
                            any(random),
                            1 + random.nextInt(20),
                            (int) any(random),
                            random.nextBoolean(),
                            List.of(Interval.Pace.values()).get(random.nextInt(4))),
                    SampleFacts.ofReplicas(
                            account, any(random), 100 * random.nextInt(2), random.nextBoolean(), random.nextBoolean()));
            assertThat(target).as("interval %d", i).isBetween(1, MOST);
        }
        assertThat(sizing.result("the load", "replica")
                        + sizing.sum("request")
                        + sizing.startTime()
                        + sizing.lateShare())
                .doesNotContain("NaN")
                .doesNotContain("Infinity");
    }

    @Test
    void thePrintedTermsAddUpToThePrintedReplicas() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            Need need = new Need(
                    42,
                    0.1 + 3 * random.nextDouble(),
                    random.nextDouble() / 4,
                    random.nextDouble() / 4,
                    random.nextDouble() / 4);
            String words = need.words("request");
            int tenths = Pattern.compile("\\d\\.\\d")
                    .matcher(words)
                    .results()
                    .mapToInt(term -> Integer.parseInt(term.group().replace(".", "")))
                    .sum();

            assertThat((tenths + 9) / 10).as(words).isEqualTo(need.replicas());
        }
    }

    private static double any(Random random) {
        return switch (random.nextInt(12)) {
            case 0 -> 0;
            case 1 -> -random.nextDouble();
            case 2 -> Double.NaN;
            case 3 -> 1e12 * random.nextDouble();
            case 4 -> Double.POSITIVE_INFINITY;
            case 5 -> Double.MIN_VALUE;
            default -> 30 * random.nextDouble();
        };
    }

    /** The loads are spread over one node, so that one of them is close to any threshold. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void chanceStartsAtMostOneNodeInAnHour(long seed) {
        double rate = 200 + 5.0 * seed;
        Played steady = new Played(0.5, 0.01, 40, 8, 60, seed).onWholeNodes().play(600, now -> rate);
        int settled = steady.starts;

        steady.play(3_600, now -> rate);

        assertThat(steady.starts - settled).isLessThanOrEqualTo(1);
        assertThat(steady.lateShare()).isLessThan(0.01);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void wavesThatNeededNoKeptReplicasKeepNone(long seed) {
        Played waves = new Played(0.5, 0.01, 10, 9, 15, seed)
                .play(3_600, now -> 130 - 70 * Math.cos(2 * Math.PI * now / 1_800))
                .play(240, now -> 60);

        assertThat(waves.lateShare()).isLessThan(0.01);
        assertThat(waves.target()).isLessThanOrEqualTo(10);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void suddenWavesOfTheSameHeightKeepTheirs(long seed) {
        Played waves = new Played(0.5, 0.01, 10, 9, 15, seed).play(2_400, now -> now % 900 > 780 ? 200 : 60);

        assertThat(waves.target()).isGreaterThanOrEqualTo(20);
    }

    /** Allows ten reversals in the hour and two more for the warm-up. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void rarelyReversesItsDirection(long seed) {
        Played hour = new Played(0.5, 0.01, 5, 5, 10, seed).play(3_600, wavesWithBursts(seed));

        assertThat(reversals(hour.targets)).isLessThanOrEqualTo(12);
    }

    private static DoubleUnaryOperator wavesWithBursts(long seed) {
        double period = 300 + 200 * seed;
        return now -> 15 + 10 * Math.sin(now / period * 2 * Math.PI) + (now % (170 + 40 * seed) < 25 ? 20 : 0);
    }

    private static int reversals(List<Integer> targets) {
        int reversals = 0;
        int direction = 0;
        int movedAt = -1_000_000;
        for (int i = 1; i < targets.size(); i++) {
            int change = Integer.signum(targets.get(i) - targets.get(i - 1));
            if (change != 0) {
                reversals += change == -direction && i - movedAt <= 600 ? 1 : 0;
                direction = change;
                movedAt = i;
            }
        }
        return reversals;
    }
}
