package io.swell.controller.load.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.load.throughput.Totals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service with two replicas of five slots, whose calls usually take 100 ms. */
class LoadAccountTest {

    private final LoadAccount account = new LoadAccount(new SlotConfig(5, SlotConfig.Kind.FIXED, 1));
    private Totals totals = new Totals(0, 0, 0, 0, 0, 0, 0, 4, 2);
    private boolean isComplete = true;

    /** The numbers are for each second. */
    private void play(int seconds, int arrivals, int answers, int failures) {
        for (int i = 0; i < seconds; i++) {
            int ongoing = totals.queued() + totals.working() + arrivals - answers - failures;
            int working = Math.min(10, ongoing);
            totals = new Totals(
                    totals.atMicros() + 1_000_000,
                    totals.arrivals() + arrivals,
                    totals.answers() + answers,
                    totals.failures() + failures,
                    totals.waitedMicros() + (ongoing - working) * 1_000_000L,
                    totals.workedMicros() + working * 1_000_000L,
                    ongoing - working,
                    working,
                    2);
            if (isComplete) {
                account.watch(totals, integralMicros(), null);
            } else {
                account.watchIncomplete(totals, integralMicros());
            }
        }
    }

    private long integralMicros() {
        return totals.waitedMicros() + totals.workedMicros();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStallIsNoLoadUntilItsCallsHaveLeft(boolean allProcessesReport) {
        play(50, 40, 40, 0);
        isComplete = allProcessesReport;
        play(30, 40, 0, 0);
        assertThat(account.withTrials(2)).isEqualTo(3);

        account.take(new CallUse(2, 10, 0, 0, 0));
        play(19, 40, 100, 0);
        assertThat(account.slowdown()).isEqualTo(Slowdown.STALLED);
        play(1, 40, 100, 0);

        assertThat(account.withTrials(2)).isEqualTo(2);
        assertThat(account.countedMicros(integralMicros(), totals.atMicros())).isEqualTo(4 * totals.atMicros());
    }

    @Test
    void theFewAnswersOfANewReplicaThatLeaksTooEndNoStall() {
        play(50, 40, 40, 0);
        play(30, 40, 0, 0);
        play(5, 40, 1, 0);

        assertThat(account.isStalled()).isTrue();
    }

    @Test
    void callsThatComputeAreNoStall() {
        play(50, 40, 40, 0);
        account.take(new CallUse(2, 10, 8, 0, 0));
        play(30, 40, 0, 0);

        assertThat(account.slowdown()).isEqualTo(Slowdown.CPU);
    }

    @Test
    void timeoutsAfterALongOverloadAreNoStall() {
        play(60, 300, 100, 0);
        play(30, 300, 0, 300);

        assertThat(account.isStalled()).isFalse();
    }

    @Test
    void theFirstCallsMayTakeAnyTime() {
        play(600, 1, 0, 0);

        assertThat(account.isStalled()).isFalse();
    }

    @Test
    void aWorkersJobsMayTakeAnyTime() {
        account.setHasBacklog(true);
        play(50, 40, 40, 0);
        play(600, 40, 0, 0);

        assertThat(account.isStalled()).isFalse();
    }

    @Test
    void longCallsThatEndTogetherAreAStallOnlyUntilTheirTimeIsKnown() {
        play(50, 40, 40, 0);
        for (int round = 0; round < 3; round++) {
            play(9, 5, 0, 0);
            play(1, 5, 10, 0);
        }
        play(9, 5, 0, 0);

        assertThat(account.isStalled()).isFalse();
    }
}
