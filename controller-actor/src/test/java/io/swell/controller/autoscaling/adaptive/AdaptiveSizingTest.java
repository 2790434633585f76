package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
     * While the first 40 requests arrive, their trend is far above 40 for a moment. A target that held this peak for
     * five minutes would be 58 to 62 replicas of one slot; without it, 51 to 53 are expected.
     */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theFirstRequestsOfANewDeploymentDoNotCountAsABurst(long seed) {
        Played played = new Played(WAIT, LATE, 1, 80, 10, seed).play(75, now -> 40);

        assertThat(played.targets.get(played.targets.size() - 1)).isBetween(45, 57);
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
        assertThat(played.targets.get(played.targets.size() - 1)).isBetween(8, 13);
    }

    /**
     * Ray Serve's default orders 192 replicas for this step from 0 to 20 requests per second, since it counts all
     * queued requests.
     */
    @Test
    void sizesForTheDemandAndNotForTheBacklog() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 10, 4).play(120, now -> now < 20 ? 0 : 20);

        assertThat(played.targets).allMatch(target -> target <= 20);
        assertThat(played.targets.get(played.targets.size() - 1)).isGreaterThanOrEqualTo(5);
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

        assertThat(played.targets.get(played.targets.size() - 1)).isEqualTo(1);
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
    void theReasonSaysWhatEachNumberIsAndOverWhichTime() {
        Played played = new Played(WAIT, LATE, SLOTS, 8, 10, 8).play(1_800, now -> 20);

        assertThat(played.sizing.sentence())
                .matches(
                        "sized for \\d\\d concurrent requests, the (highest forecast of the last 2 min|peak of the last hour)( plus a reserve of \\d+)?;"
                                + " a replica starts in \\d+ s; 0\\.\\d % waited longer than slo\\.wait since the start, 1\\.0 % may");
    }

    @Test
    void theReasonNamesReplicasThatWorkOffAQueue() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 30, 5);
        List<String> sentences = Stream.generate(
                        () -> played.play(1, now -> 15).sizing.sentence())
                .limit(20)
                .toList();

        assertThat(sentences)
                .anyMatch(sentence -> sentence.matches("sized for [^;]*, and for working off the queue; .*"));
    }

    @Test
    void theReasonNamesReplicasThatAreOnlyKept() {
        Played played = new Played(WAIT, LATE, SLOTS, 7, 10, 1).play(50, now -> 1);

        assertThat(played.sizing.sentence()).matches("sized for \\d [^;]*, but replicas are kept for up to 5 min; .*");
    }

    @Test
    void theReasonSaysWhyReplicasStayAfterAPeak() {
        Played played = new Played(WAIT, LATE, SLOTS, 8, 10, 1).play(40, now -> 30);
        assertThat(played.sizing.sentence()).doesNotContain("has fallen");

        played.play(60, now -> 1);

        assertThat(played.sizing.sentence())
                .contains("the peak of the last hour")
                .contains("; the load has fallen, but fewer replicas have not yet proved safe; ");
    }

    @Test
    void theReasonCountsNoMoreLateRequestsThanArrived() {
        AdaptiveSizing sizing = new AdaptiveSizing(WAIT, LATE, SLOTS, 1, 1);

        sizing.observe(new Interval(1, 6, 4, 4, 4, 5, 6, 1, false));

        assertThat(sizing.sentence()).contains("; 100.0 % waited longer");
    }

    @Test
    void theReasonSaysThatAStartWasNotMeasuredYet() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 10, 8).play(5, now -> 0);

        assertThat(played.sizing.sentence()).contains("a replica is assumed to start in 12 s");
    }

    @Test
    void aBurstInTheFirstMinuteIsAWarningToo() {
        double late = LongStream.rangeClosed(1, 20)
                .mapToDouble(seed -> new Played(0.5, 0.01, 5, 7, 10, seed)
                        .play(3_600, now -> 12 + 10 * Math.sin(now / 300) + (now % 900 < 60 ? 25 : 0))
                        .lateShare())
                .average()
                .orElseThrow();

        assertThat(late).isLessThan(0.01);
    }

    @Test
    void returnsToOneReplicaAfterAnHourWithoutRequestsDespiteEarlierBursts() {
        Played played = new Played(WAIT, LATE, SLOTS, 1, 45, 9).play(1_800, now -> now % 300 < 30 ? 100 : 0);
        assertThat(played.lateShare()).isGreaterThan(0.1);

        played.play(3_600 + 600, now -> 0);

        assertThat(played.targets.get(played.targets.size() - 1)).isEqualTo(1);
    }
}
