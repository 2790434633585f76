package io.swell.controller.nodes.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.NodesStatus.Timeline;
import org.junit.jupiter.api.Test;

class PoolHistoryTest {

    private final PoolHistory history = new PoolHistory();

    @Test
    void aStepHasTheMeanOfItsTime() {
        history.add(1.5, 2, 1);
        history.add(1.7, 4, 0);

        assertThat(history.timeline().paid()).containsExactly(2.0, 3.0, 4.0);
        assertThat(history.timeline().used()).containsExactly(1.0, 0.5, 0.0);
    }

    @Test
    void stepsGrowWithTimeAndTheOldestGoAfterADayAndAHalf() {
        history.add(100, 6, 3);
        history.add(100, 2, 1);
        Timeline early = history.timeline();
        assertThat(early.stepSeconds()).isEqualTo(2);
        assertThat(early.paid()).hasSize(100).startsWith(6.0).endsWith(2.0);

        history.add(10 * 86_400, 1, 1);
        assertThat(history.timeline().stepSeconds()).isEqualTo(1_024);
        assertThat(history.timeline().paid()).hasSize(127).containsOnly(1.0);
    }
}
