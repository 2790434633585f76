package io.swell.controller.load.slots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** 100 calls end each second, and 1 % may be late. */
class CpuHeadroomTest {

    private final CpuHeadroom headroom = new CpuHeadroom();

    private void play(int seconds, DoubleUnaryOperator lateShareAtFactor) {
        for (int second = 0; second < seconds; second++) {
            headroom.observe(1, 100, 100 * lateShareAtFactor.applyAsDouble(headroom.factor()), 1, 0.01);
        }
    }

    @Test
    void fewLateCallsCostNothing() {
        play(86_400, factor -> 0.004);

        assertThat(headroom.factor()).isOne();
    }

    @Test
    void itSettlesWhereThreeQuartersOfTheAllowedCallsAreLateAndFallsBackAfterwards() {
        play(3 * 3_600, factor -> 0.0075 * Math.pow(1.5 / factor, 5));
        assertThat(headroom.factor()).isBetween(1.45, 1.55);

        play(3_600, factor -> 0);
        assertThat(headroom.factor()).isOne();
    }

    @Test
    void callsThatAreLateForASlotLeaveLessForCpuWaitsAndAloneChangeNothing() {
        for (int second = 0; second < 86_400; second++) {
            headroom.observe(1, 100, 0.4, 0, 0.01);
        }
        assertThat(headroom.factor()).isOne();

        play(3_600, factor -> 0.006);

        assertThat(headroom.factor()).isGreaterThan(1.2);
    }

    @Test
    void aMinuteInWhichAllCallsAreLateChangesLittle() {
        play(60, factor -> 1);
        play(300, factor -> 0);

        assertThat(headroom.factor()).isBetween(1.0, 1.3);
    }

    @Test
    void waitsThatNoNodeEndsBuyOnlySoMuch() {
        play(86_400, factor -> 0.5);

        assertThat(headroom.factor()).isEqualTo(3);
    }
}
