package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import org.junit.jupiter.api.Test;

class ColdStartTest {

    private final ColdStart coldStart = new ColdStart();
    private double now;

    @Test
    void isAMinuteUntilAStartWasMeasured() {
        see(100, 2, 0);

        assertThat(coldStart.seconds()).isEqualTo(60);
    }

    @Test
    void isTheTimeFromOrderToService() {
        see(1, 2, 0);
        see(30, 2, 1);
        see(1, 3, 0);

        assertThat(coldStart.seconds()).isCloseTo(30, offset(0.5));
    }

    @Test
    void aWithdrawnOrderIsNotMeasured() {
        see(1, 2, 0);
        see(25, 2, 1);
        see(50, 2, 0);
        see(7, 2, 2);
        see(1, 4, 0);

        assertThat(coldStart.seconds()).isCloseTo(7, offset(0.5));
    }

    @Test
    void anOrderFromBeforeTheFirstIntervalIsNotMeasured() {
        see(30, 2, 1);
        see(1, 3, 0);
        assertThat(coldStart.seconds()).isEqualTo(60);

        see(30, 3, 1);
        see(1, 4, 0);
        assertThat(coldStart.seconds()).isCloseTo(30, offset(0.5));
    }

    @Test
    void anHourWithoutRoomCountsAsFiveMinutes() {
        see(1, 2, 0);
        see(3_600, 2, 1);
        see(1, 3, 0);

        assertThat(coldStart.seconds()).isEqualTo(300);
    }

    @Test
    void theStartOfANodeIsAddedAndNotMeasuredAsThatOfAReplica() {
        see(1, 2, 0);
        see(5, 2, 1);
        see(1, 3, 0);
        see(1, 3, 1);
        coldStart.nodeStart(60, true);
        see(64, 3, 1);
        see(1, 4, 0);

        assertThat(coldStart.seconds()).isCloseTo(65, offset(0.5));
    }

    @Test
    void aStartThatIsOverBeforeTheNextEvaluationIsMeasured() {
        see(1, 2, 0);
        see(1, 3, 0);

        assertThat(coldStart.seconds()).isLessThan(0.5);
    }

    @Test
    void nothingIsAssumedOnTopOfTheStartOfANode() {
        coldStart.nodeStart(4, false);

        assertThat(coldStart.words()).isEqualTo("a node starts in 4 s");
    }

    private void see(double seconds, int running, int starting) {
        for (double t = 0; t < seconds; t += 0.5) {
            now += 0.5;
            coldStart.observe(new Interval(0.5, 0, 0, 0, 0, 0, 0, 1, running, starting > 0, Interval.Pace.USUAL), now);
        }
    }
}
