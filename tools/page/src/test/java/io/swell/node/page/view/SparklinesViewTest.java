package io.swell.node.page.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.status.history.ClusterHistory;
import org.junit.jupiter.api.Test;

class SparklinesViewTest {

    /** The controller keeps five minutes in steps of two seconds, and before that only longer ones. */
    @Test
    void aStepIsAsLongAsTheOldestThatItShows() {
        assertThat(SparklinesView.stepMillis(60_000)).isEqualTo(2_000);
        for (long known = 300_001; known <= ClusterHistory.SPAN_MILLIS; known += 20_000) {
            assertThat(SparklinesView.stepMillis(known) % ClusterHistory.COPIED_MILLIS)
                    .as("%d ms", known)
                    .isZero();
        }
    }
}
