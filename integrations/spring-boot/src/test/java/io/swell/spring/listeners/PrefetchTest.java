package io.swell.spring.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.spring.listeners.BrokerAdapter.PrefetchSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrefetchTest {

    private Prefetch prefetch =
            new Prefetch(new PrefetchSetting("prefetch", 250, false, Optional.empty()), Optional.empty());

    /** The values to which it changes, each of which restarts the containers. */
    private List<Integer> changes(int jobs, IntToDoubleFunction seconds) {
        List<Integer> changes = new ArrayList<>();
        for (int job = 0; job < jobs; job++) {
            int before = prefetch.choose();
            prefetch.ended(1, Math.round(seconds.applyAsDouble(job) * 1e9));
            if (prefetch.choose() != before) {
                changes.add(prefetch.choose());
            }
        }
        return changes;
    }

    @Test
    void risesForShortJobsAndFallsAfterALongOne() {
        assertThat(prefetch.choose()).isOne();
        assertThat(changes(5_000, job -> 0.0001)).containsExactly(250);
        assertThat(changes(1, job -> 60)).containsExactly(16);
        assertThat(changes(30, job -> 60)).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.001, 0.01, 0.03, 0.1, 1, 60})
    void aSteadyLoadChangesItAtMostOnce(double meanSeconds) {
        Random random = new Random(1);
        assertThat(changes(20_000, job -> meanSeconds * random.nextExponential()))
                .hasSizeLessThan(2);
    }

    @Test
    void rareLongJobsAmongShortOnesDoNotMakeItSwing() {
        assertThat(changes(50_000, job -> job % 500 == 0 ? 30 : 0.001)).hasSizeLessThan(2);
    }

    @Test
    void aFloorHoldsUpToTheApplicationsValueAndUntilItIsLifted() {
        prefetch.atLeast(4);
        assertThat(changes(10, job -> 1)).isEmpty();
        assertThat(prefetch.choose()).isEqualTo(4);
        prefetch.atLeast(Integer.MAX_VALUE);
        assertThat(prefetch.choose()).isEqualTo(250);
        prefetch.atLeast(1);
        assertThat(prefetch.choose()).isOne();
    }

    @Test
    void theApplicationsValueStays() {
        prefetch = new Prefetch(new PrefetchSetting("prefetch", 40, true, Optional.empty()), Optional.empty());
        assertThat(changes(3, job -> 10)).isEmpty();
        assertThat(prefetch.held()).hasSeconds(400);
    }

    @Test
    void holdsOnlyATenthOfAShortGoal() {
        prefetch = new Prefetch(prefetch.setting(), Optional.of(Duration.ofMillis(500)));

        assertThat(changes(200, job -> 0.0024)).containsExactly(20);
        assertThat(changes(1, job -> 10)).containsExactly(1);
    }
}
