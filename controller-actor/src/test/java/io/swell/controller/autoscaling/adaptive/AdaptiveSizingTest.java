package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdaptiveSizingTest {

    private static final double WAIT = 0.5;
    private static final double LATE = 0.01;
    private static final int SLOTS = 5;

    @Test
    void keepsThePresentReplicasForTheFirstMinute() {
        Played played = new Played(WAIT, LATE, SLOTS, 7, 10, 1).play(50, now -> 1);

        assertThat(played.targets).containsOnly(7);
    }

    /**
     * An hour of 20 requests per second. They take 20 slots on average, which would leave no free slot in four
     * replicas.
     */
    @Test
    void sizesASteadyLoadWithRoomToSpare() {
        Played played = new Played(WAIT, LATE, SLOTS, 12, 10, 2).play(3_600, now -> 20);

        assertThat(played.lateShare()).isLessThanOrEqualTo(0.01);
        assertThat(played.meanReplicas()).isBetween(5.0, 7.5);
    }

    @Test
    void followsAGrowingLoad() {
        Played played = new Played(WAIT, LATE, SLOTS, 3, 10, 3).play(3_600, now -> 5 + now / 120);

        assertThat(played.lateShare()).isLessThanOrEqualTo(0.01);
        assertThat(played.target()).isBetween(8, 13);
    }

    /**
     * Ray Serve's default orders 192 replicas for this step from 0 to 20 requests per second, since it counts all
     * queued requests.
     */
    @Test
    void sizesForTheDemandAndNotForTheBacklog() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 10, 4).play(120, now -> now < 20 ? 0 : 20);

        assertThat(played.targets).allMatch(target -> target <= 20);
        assertThat(played.target()).isGreaterThanOrEqualTo(5);
    }

    @Test
    void ordersReplicasForABacklogOnlyOnce() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 30, 5).play(60, now -> 15);
        int ordered = played.targets.get(90);

        assertThat(played.targets.subList(90, 100)).allMatch(target -> target <= ordered + 2);
    }

    @Test
    void endsAtOneReplicaWithoutRequests() {
        Played played =
                new Played(WAIT, LATE, SLOTS, 6, 10, 6).play(600, now -> 10).play(7_200, now -> 0);

        assertThat(played.target()).isEqualTo(1);
    }

    /**
     * Every five minutes, 30 requests per second for 30 s. A replica takes longer to start, so the first bursts are
     * late under any setting. The sizing must still learn to avoid the later delays.
     */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void keepsReplicasReadyForRepeatedBursts(long seed) {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 45, seed).play(1_800, now -> now % 300 < 30 ? 30 : 0);
        int lateAtFirst = played.late;

        played.play(5_400, now -> now % 300 < 30 ? 30 : 0);

        assertThat(lateAtFirst).as("before the bursts are known").isGreaterThan(800);
        assertThat(played.late - lateAtFirst).as("late in an hour and a half").isLessThan(500);
        assertThat(played.meanReplicas()).isLessThan(17);
    }

    @ParameterizedTest(name = "a late share of {0}")
    @CsvSource({"0.001, 0.05"})
    void aStricterSloNeedsMoreReplicas(double strict, double lax) {
        double dear =
                new Played(WAIT, strict, 2, 20, 10, 7).play(7_200, now -> 20).meanReplicas();
        double cheap =
                new Played(WAIT, lax, 2, 20, 10, 7).play(7_200, now -> 20).meanReplicas();

        assertThat(cheap).isLessThan(dear);
    }

    @Test
    void returnsToOneReplicaAfterAnHourWithoutRequestsDespiteEarlierBursts() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 45, 9).play(1_800, now -> now % 300 < 30 ? 100 : 0);
        assertThat(played.lateShare()).isGreaterThan(0.1);

        played.play(3_600 + 600, now -> 0);

        assertThat(played.target()).isEqualTo(1);
    }
}
