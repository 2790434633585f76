package io.swell.node.workers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JobArrivalsTest {

    @Test
    void countsEachJobOnceThoughItsBeginningIsReportedLate() {
        JobArrivals arrivals = new JobArrivals(false);

        assertThat(arrivals.next(100, 0)).isEqualTo(100);
        assertThat(arrivals.next(80, 0)).isZero();
        assertThat(arrivals.next(80, 20)).isZero();
        assertThat(arrivals.next(80, 25)).isEqualTo(5);
    }

    @Test
    void aLaterReaderDoesNotCountTheBacklogAgain() {
        JobArrivals arrivals = new JobArrivals(true);

        assertThat(arrivals.next(100, 40)).isZero();
        assertThat(arrivals.next(103, 40)).isEqualTo(3);
    }
}
