package io.swell.controller.load.bottleneck;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Trial;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the simulator cannot play: replicas that warm up, and a backend that fails. There are 100 callers, and a policy that
 * wants 20 replicas of 5 slots. A warm replica answers 25 requests a second.
 */
class BottleneckWatchTest {

    private final BottleneckWatch watch = new BottleneckWatch();

    /** The second from which each replica is warm. Cold ones answer nothing, and the newest are removed first. */
    private final List<Integer> warmFrom = new ArrayList<>(List.of(0, 0));

    private Totals totals = new Totals(0, 0, 0, 0, 0, 0, 90, 10, 2);
    private int second;
    private int warmUpSeconds;
    private int capacity = Integer.MAX_VALUE;

    private void run(int seconds) {
        for (int end = second + seconds; second < end; ) {
            second++;
            int working = 5 * warmFrom.size();
            long answers = Math.min(
                    capacity,
                    25 * warmFrom.stream().filter(from -> from <= second).count());
            totals = new Totals(
                    second * 1_000_000L,
                    totals.arrivals() + answers,
                    totals.answers() + answers,
                    0,
                    totals.waitedMicros() + (100 - working) * 1_000_000L,
                    totals.workedMicros() + working * 1_000_000L,
                    100 - working,
                    working,
                    warmFrom.size());
            watch.watch(totals, 5, new BottleneckWatch.Terms(1, 0, false));

            int target = second < 10 ? 2 : Math.min(20, watch.limit());
            while (warmFrom.size() < target) {
                warmFrom.add(second + warmUpSeconds);
            }
            warmFrom.subList(target, warmFrom.size()).clear();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 60, 120})
    void replicasThatMustWarmUpAreNotHeldBackForLong(int seconds) {
        warmUpSeconds = seconds;

        run(10 * seconds);

        assertThat(warmFrom).hasSize(20);
        assertThat(watch.limit()).isEqualTo(Trial.NONE);
        assertThat(watch.finding()).isEmpty();
    }

    @Test
    void findsABottleneckThatWasFullFromTheStart() {
        capacity = 50;
        second = 10;
        warmFrom.addAll(Collections.nCopies(18, 0));

        run(200);

        assertThat(watch.finding()).isPresent();
        assertThat(warmFrom).hasSizeBetween(3, 4);
    }

    @Test
    void anOutageOfTheBackendKeepsDiagnosisAndLimit() {
        capacity = 50;
        run(200);
        assertThat(warmFrom).hasSizeBetween(3, 4);

        capacity = 0;
        run(600);
        assertThat(warmFrom).hasSizeBetween(3, 4);
        assertThat(watch.finding()).isPresent();

        capacity = Integer.MAX_VALUE;
        run(120);
        assertThat(warmFrom).hasSize(20);
    }

    @Test
    void followsABackendThatGetsSmaller() {
        capacity = 200;
        run(300);
        assertThat(warmFrom).hasSizeBetween(8, 12);

        capacity = 50;
        run(420);

        assertThat(warmFrom).hasSizeBetween(3, 4);
    }
}
