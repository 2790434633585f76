package io.swell.controller.nodes.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.nodes.accounting.OfferedConcurrency.Sample;
import org.junit.jupiter.api.Test;

class OfferedConcurrencyTest {

    private final OfferedConcurrency load = new OfferedConcurrency(new Sample(0, 0, 0, 0));
    private long arrivals;
    private long ends;
    private long workedMicros;

    @Test
    void isTheSameWhileABacklogGrowsAndWhileManyReplicasWorkItOff() {
        for (int i = 0; i < 5; i++) {
            window(100, 20, 4, 0);
        }
        assertThat(window(100, 20, 4, 0)).isCloseTo(20, within(0.1));
        assertThat(window(100, 580, 116, 0)).isCloseTo(20, within(0.1));
    }

    @Test
    void longJobsCountForAsLongAsTheyRunAndNotAllAtTheirArrival() {
        double most = 0;
        for (int i = 0; i < 600; i++) { // a job of ten minutes every five
            most = Math.max(most, window(i % 30 == 0 ? 1 : 0, i % 30 == 0 && i >= 60 ? 1 : 0, i < 30 ? 1 : 2, 0));
        }
        assertThat(most)
                .as("two run at a time; counted at its arrival, one job would be 60")
                .isBetween(2.0, 4.0);
    }

    @Test
    void aBurstThatMayWaitIsSpreadOverThatTime() {
        assertThat(window(1_000, 1_000, 100, 600)).isCloseTo(1_000 / 600.0, within(0.1));
    }

    /** Ten seconds. */
    private double window(int arrived, int ended, int running, double patienceSeconds) {
        arrivals += arrived;
        ends += ended;
        workedMicros += running * 10_000_000L;
        return load.after(10, new Sample(arrivals, ends, workedMicros, running), patienceSeconds);
    }
}
