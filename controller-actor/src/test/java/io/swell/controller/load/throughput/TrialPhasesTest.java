package io.swell.controller.load.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TrialPhasesTest {

    private static final ThroughputWindow SECOND = new ThroughputWindow(1, 10, 10, 0, 0, 1, false);

    private final Trial trial = new Trial(10, 200);

    private int secondsUntilDue() {
        int seconds = 0;
        for (; !trial.isDue(); seconds++) {
            trial.add(SECOND, true);
        }
        return seconds;
    }

    @Test
    void severalCutsAreTakenBackInOneStep() {
        trial.tryFewer(8, SECOND, 0);
        trial.tryFewer(4, SECOND, 0);
        assertThat(trial.limit()).isEqualTo(4);

        trial.takeBack();

        assertThat(trial.phase()).isEqualTo(Trial.Phase.OPEN);
        assertThat(trial.limit()).isEqualTo(Trial.NONE);
    }

    @Test
    void pausesGrowFourfoldUntilTheLimitIsLifted() {
        List<Integer> pauses = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            trial.hold(5);
            pauses.add(secondsUntilDue());
        }
        trial.lift();
        trial.hold(5);
        pauses.add(secondsUntilDue());

        assertThat(pauses).containsExactly(10, 40, 160, 200, 10);
    }

    @Test
    void findingsInQuickSuccessionCountAsOne() {
        trial.hold(5);
        trial.add(SECOND, true);
        trial.hold(6);

        assertThat(secondsUntilDue()).isEqualTo(10);
    }

    @Test
    void aTryIsMeasuredOnlyOnceItHasSettled() {
        trial.add(SECOND, true);
        trial.tryMore(6, SECOND, 1.5);
        for (int i = 0; i < 5; i++) {
            trial.add(SECOND, i != 4);
        }

        assertThat(trial.measured().seconds()).isEqualTo(2);
    }
}
