package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedActors.GOING;
import static io.swell.controller.cycle.PlayedActors.README;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Actors with windows are sized by their own time. */
final class ActorWindowsTest {

    static List<String> settings() {
        return List.of(README, "autoscaling.slo.wait = 500ms", "", "max-ongoing-requests = auto");
    }

    @ParameterizedTest
    @MethodSource("settings")
    void anEmptyActorKeepsOneReplicaThroughAColdStart(String settings) {
        PlayedActors tax = new PlayedActors(settings);
        tax.rate = 50_000;
        tax.trip = 0.02;
        tax.cpu = 0.9;
        tax.mostRate = 20_000;
        tax.use = new ActorUse(Kind.MANY, 0, 40e-6, true);
        tax.play(3).use = new ActorUse(Kind.MANY, 0, 0.3e-6, true);
        tax.play(10).mostRate = 70_000;

        assertThat(tax.play(120).starts).isOne();
        assertThat(tax.status()
                        .performance()
                        .orElseThrow()
                        .sizing()
                        .orElseThrow()
                        .reason())
                .contains("under 0.01 ms");
    }

    @Test
    void actorsThatWaitStartAtOnceInAJvmThatIsBusyWithItsStart() {
        PlayedActors tax = new PlayedActors(README);
        tax.rate = 30;
        tax.use = new ActorUse(Kind.LONG_TURNS, 1, 0.15, true);
        tax.offeredCpu = 2;
        tax.otherCpu = 1.5;

        for (int second = 1; second <= 15; second++) {
            assertThat(tax.play(1).running()).as("at %d s", second).hasSize(tax.target());
        }
        assertThat(tax.target()).isGreaterThan(4);
    }

    @Test
    void aNewControllerRemovesActorsBeforeALookBackPeriodIsOver() {
        PlayedActors tax = new PlayedActors(README + "\nautoscaling.keep-after-peak = 2s", false);
        tax.use = new ActorUse(Kind.LONG_TURNS, 1, 0.15, true);
        tax.rate = 30;
        int peak = tax.play(5).target();
        tax.rate = 1;

        assertThat(tax.play(15).target()).isLessThan(peak);
    }

    @ParameterizedTest
    @CsvSource({"0.25, 2", "1, 1"})
    void aQuarterOfACpuFillsAContainerWithThatLimit(double limit, int actors) {
        PlayedActors tax = new PlayedActors(README);
        tax.use = new ActorUse(Kind.LONG_TURNS, 1, 0.06, true);
        tax.offeredCpu = 1;
        tax.processors = limit;
        tax.rate = 4;
        tax.cpu = 0.24;

        assertThat(tax.play(60).target()).isEqualTo(actors);
    }

    @Test
    void actorsThatComputeStillNeedAnotherNode() {
        PlayedActors tax = new PlayedActors(README);
        tax.use = new ActorUse(Kind.LONG_TURNS, 1, 0.15, true);
        tax.offeredCpu = 2;
        tax.rate = 2;
        tax.cpu = 0.3;
        tax.play(10).rate = 30;
        tax.cpu = 2;
        tax.mostRate = 28;

        assertThat(tax.play(20).running()).hasSizeLessThan(tax.target());
        assertThat(tax.status().pending()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("settings")
    void theRoundTripBuysNoReplica(String settings) {
        for (double trip : List.of(0.0, 0.02, 0.2)) {
            PlayedActors tax = new PlayedActors(settings);
            tax.rate = 100;
            tax.trip = trip;

            assertThat(tax.play(900).target()).isBetween(3, 4);
            assertThat(tax.status().queued()).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("settings")
    void theFirstLongMessagesAreLoadAndNoStall(String settings) {
        PlayedActors tax = new PlayedActors(settings);
        tax.rate = 0.2;
        tax.use = new ActorUse(Kind.UNKNOWN, 0, 0, true);

        assertThat(tax.play(90).target()).isGreaterThan(3);
        assertThat(tax.account().isStalled()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("settings")
    void theLastReplicaStaysOnlyWhileMessagesCome(String settings) {
        PlayedActors tax = new PlayedActors(settings + "\nautoscaling.min-replicas = 0");
        tax.use = new ActorUse(Kind.MANY, 0, 1e-7, true);
        tax.trip = 0.001;
        assertThat(tax.play(900).starts).isOne();
        assertThat(tax.target()).isOne();

        tax.rate = 0;
        assertThat(tax.play(900).target()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"MANY, 0, 0, 1, 1", "MANY, 20, 0, 3, 4", "MANY, 0, 2.5, 3, 5"})
    void laterRepliesFillOnlyABoundOrACpu(Kind kind, int slots, double cpu, int least, int most) {
        PlayedActors tax = new PlayedActors(README);
        tax.rate = 100;
        tax.trip = 0.5;
        tax.cpu = cpu;
        tax.use = new ActorUse(kind, slots, 10e-6, true);

        assertThat(tax.play(300).target()).isBetween(least, most);
    }

    @Test
    void aLongerRoundTripIsNoBottleneck() {
        PlayedActors tax = new PlayedActors(README + ", autoscaling { stop-at-bottleneck = true, min-replicas = 4 }");
        tax.rate = 100;
        tax.play(120).trip = 0.1;

        for (int second = 0; second < 120; second++) {
            assertThat(tax.play(1).account().finding()).isEmpty();
        }
    }

    @Test
    void slotsThatWaverChangeNoRoutes() {
        PlayedActors tax = new PlayedActors(README).play(30);
        assertThat(tax.account().capacity().present()).isOne();
        int before = tax.resizes;

        for (int i = 0; i < 20; i++) {
            tax.play(3).use = new ActorUse(Kind.LONG_TURNS, 1 + i % 2, 0.02, true);
        }

        assertThat(tax.resizes).isEqualTo(before);
    }

    @Test
    void aLastingOverloadNamesTheTimeoutUntilMessagesTimeOut() {
        PlayedActors tax = new PlayedActors(README + ", autoscaling.max-replicas = 1");
        tax.rate = 80;
        assertThat(tax.play(10).status().reason()).doesNotContain("withTimeout");
        assertThat(tax.play(20).status().reason()).contains("RouterOptions.withTimeout");

        tax.mostQueued = 400;
        assertThat(tax.play(30).status().reason()).doesNotContain("withTimeout");
    }

    @Test
    void actorsThatStayAfterALaterPeakAreNotExplainedByAnEarlierQueue() {
        PlayedActors tax = new PlayedActors(GOING);
        tax.play(10).rate = 600;
        tax.play(1).rate = 100;
        tax.play(15).rate = 1;
        assertThat(tax.play(5).status().reason()).containsPattern("stay for another .* messages waited");

        assertThat(tax.play(18).status().reason()).containsPattern("stay for another \\d+ s, after a peak");
    }

    @Test
    void anActorThatIsFilledByWritingBatchesGetsAnotherAtOnce() {
        PlayedActors tax = new PlayedActors(README);
        tax.use = new ActorUse(Kind.MANY, 200, 0.02, true);
        tax.rate = 2;
        tax.play(20).rate = 90;

        assertThat(tax.play(2).target()).isGreaterThan(1);
    }

    @Test
    void aWindowSurvivesTheMergeWithAHostThatKnowsMore() {
        ActorUse first = new ActorUse(Kind.UNKNOWN, 0, 0, true);

        assertThat(first.with(1, ActorUse.NONE, 1)).isEqualTo(first);
        assertThat(first.with(1, ActorUse.of(Kind.MANY, 0, 300), 1)).isEqualTo(new ActorUse(Kind.MANY, 0, 3e-7, true));
    }
}
