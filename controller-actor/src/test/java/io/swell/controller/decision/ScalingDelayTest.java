package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalingDelayTest {

    private final ScalingDelay upSinceTen = ScalingDelay.NONE.toward(1, 10);

    @Test
    void aDelayThatContinuesIsTheSameObject() {
        assertThat(upSinceTen.toward(1, 99)).isSameAs(upSinceTen);
        assertThat(upSinceTen.lastedMicros(99)).isEqualTo(89);
    }

    @Test
    void startsOverWithAnotherDirection() {
        assertThat(upSinceTen.toward(0, 20)).isEqualTo(ScalingDelay.NONE);
        assertThat(upSinceTen.toward(-1, 20)).isEqualTo(new ScalingDelay(-1, 20));
    }

    @Test
    void withUncertainLoadADelayContinuesButDoesNotBegin() {
        assertThat(upSinceTen.inDoubt(1)).isSameAs(upSinceTen);
        assertThat(upSinceTen.inDoubt(-1)).isEqualTo(ScalingDelay.NONE);
        assertThat(ScalingDelay.NONE.inDoubt(-1)).isEqualTo(ScalingDelay.NONE);
    }

    @ParameterizedTest(name = "at {0} a delay of {1} is over: {2}")
    @CsvSource({"10, 0, true", "10, 1, true", "10, 2, false", "108, 100, false", "109, 100, true", "110, 100, true"})
    void isOverAMicrosecondEarlyAtMost(long now, long delay, boolean over) {
        assertThat(upSinceTen.isOver(now, delay)).isEqualTo(over);
    }

    @ParameterizedTest(name = "{0} needed at {1} gives {2}")
    @CsvSource({"0, 3, 1", "0, 2, 1", "0, 1, 0", "2, 5, 2", "7, 5, 7", "3, 0, 3"})
    void zeroIsReachedOnlyByWayOfOne(int wanted, int target, int next) {
        assertThat(ScalingDelay.targetFor(wanted, target)).isEqualTo(next);
    }

    @ParameterizedTest(name = "from {0} in direction {1}: {2} s")
    @CsvSource({"1, true, 5", "9, true, 5", "9, false, 60", "2, false, 60", "1, false, 300"})
    void theLastReplicaHasItsOwnDelay(int target, boolean isMore, long seconds) {
        DecisionRules rules = DecisionRules.of(
                Declared.deployment().delays(5, 60).delayToZero(300).config(), Declared.SLOTS, 0);
        assertThat(rules.delayMicros(target, isMore)).isEqualTo(seconds * 1_000_000);
    }
}
