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
    void countsArrivalsAgainSoonAfterAPurge() {
        JobArrivals arrivals = new JobArrivals(false);
        arrivals.next(1_000_000, 0);
        for (int second = 1; second <= JobArrivals.READINGS; second++) {
            arrivals.next(0, 20L * second);
        }

        assertThat(arrivals.next(0, 20L * (JobArrivals.READINGS + 1))).isEqualTo(20);
    }

    @Test
    void aLaterReaderDoesNotCountTheBacklogAgain() {
        JobArrivals arrivals = new JobArrivals(true);

        assertThat(arrivals.next(100, 40)).isZero();
        assertThat(arrivals.next(103, 40)).isEqualTo(3);
    }

    @Test
    void inventsNoArrivalsWhileReportsOfALongBacklogAreUnevenlyLate() {
        JobArrivals arrivals = new JobArrivals(false);
        arrivals.next(1_000, 0);

        for (int second = 3; second <= 100; second++) {
            int lag = second % 15 == 0 ? 1 : 3;
            assertThat(arrivals.next(1_000 - 10 * second, 10L * (second - lag))).isZero();
        }
    }
}
