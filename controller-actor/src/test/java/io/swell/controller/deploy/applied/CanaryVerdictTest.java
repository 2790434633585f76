package io.swell.controller.deploy.applied;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.deploy.applied.CanaryVerdict.State;
import io.swell.shared.protocol.ControllerCommand.Calls;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CanaryVerdictTest {

    /** If 3 of 6 calls fail, the chance that these are the 3 calls to the new configuration is 1 in C(6, 3) = 20. */
    @ParameterizedTest
    @CsvSource({"3, 3, 3, 0, 0.05", "3, 2, 3, 1, 0.5", "10, 0, 90, 5, 1", "1, 1, 99, 0, 0.01", "0, 0, 0, 0, 1"})
    void computesTheChanceOfSoManyFailures(
            long tried, long triedFailed, long others, long othersFailed, double chance) {
        assertThat(CanaryVerdict.chanceOfSoMany(new Calls(tried, triedFailed), new Calls(others, othersFailed)))
                .isCloseTo(chance, within(1e-9));
    }

    @Test
    void failsAfterThreeFailuresInTenCallsIfNoOtherCallFails() {
        CanaryVerdict verdict = CanaryVerdict.of(new Calls(10, 3), new Calls(190, 0), "", false);

        assertThat(verdict.state()).isEqualTo(State.FAILED);
        assertThat(verdict.why()).isEqualTo("30 % of 10 calls to the new configuration failed, and 0 % of 190 others");
    }

    @Test
    void aLackOfRoomIsGivenAsTheReason() {
        CanaryVerdict verdict =
                CanaryVerdict.of(Calls.NONE, Calls.NONE, "", true).withShortage("each needs cpu 1");

        assertThat(verdict.state()).isEqualTo(State.FAILED);
        assertThat(verdict.why())
                .isEqualTo("no node has capacity for a replica with the new configuration: each needs cpu 1");
    }

    @Test
    void passesOnlyAtTheEndOfTheTrial() {
        assertThat(CanaryVerdict.of(new Calls(50, 1), new Calls(950, 19), "", false)
                        .state())
                .isEqualTo(State.RUNS);
        assertThat(CanaryVerdict.of(new Calls(50, 1), new Calls(950, 19), "", true)
                        .state())
                .isEqualTo(State.PASSED);
    }

    @Test
    void failsATrialWithTooFewCalls() {
        CanaryVerdict verdict = CanaryVerdict.of(new Calls(3, 0), new Calls(60, 0), "", true);

        assertThat(verdict.state()).isEqualTo(State.FAILED);
        assertThat(verdict.why()).startsWith("only 3 calls went to the new configuration, and 20 are needed");
    }

    @Test
    void failsAtOnceIfTheFirstReplicaFails() {
        assertThat(CanaryVerdict.of(Calls.NONE, new Calls(60, 0), "no model", false))
                .isEqualTo(new CanaryVerdict(State.FAILED, "its first replica failed: no model"));
    }

    /** Evaluated every second for five minutes, with 2 % of calls failing in both configurations. */
    @Test
    void randomFailuresRarelyEndATrialOfAGoodConfiguration() {
        long seed = 7;
        SplittableRandom random = new SplittableRandom(seed);
        int failed = 0;
        for (int trial = 0; trial < 200; trial++) {
            Calls tried = Calls.NONE;
            Calls others = Calls.NONE;
            for (int second = 0; second < 300; second++) {
                tried = tried.plus(new Calls(1, random.nextDouble() < 0.02 ? 1 : 0));
                for (int i = 0; i < 19; i++) {
                    others = others.plus(new Calls(1, random.nextDouble() < 0.02 ? 1 : 0));
                }
                if (CanaryVerdict.of(tried, others, "", false).state() == State.FAILED) {
                    failed++;
                    break;
                }
            }
        }
        assertThat(failed).as("of 200 trials, seed " + seed).isLessThanOrEqualTo(6);
    }
}
