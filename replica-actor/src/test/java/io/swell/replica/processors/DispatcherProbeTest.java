package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class DispatcherProbeTest {

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long millis;
    private final DispatcherProbe probe = new DispatcherProbe(waiting::add, Runnable::run, () -> millis * 1_000_000);

    private boolean isFullAfter(int... waits) {
        for (int wait : waits) {
            probe.isFull();
            millis += wait;
            waiting.remove().run();
        }
        return probe.isFull();
    }

    @Test
    void singleLongWaitsArePauses() {
        assertThat(isFullAfter(1, 3_000, 1, 3_000, 1)).isFalse();
    }

    @Test
    void twoLongWaitsInARowShowAFullDispatcherForSomeSeconds() {
        assertThat(isFullAfter(400, 400, 1)).isTrue();

        millis += 10_000;
        assertThat(isFullAfter(1)).isFalse();
    }

    @Test
    void onlyOneTaskWaitsAtATime() {
        probe.isFull();
        probe.isFull();

        assertThat(waiting).hasSize(1);
    }
}
