package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.routing.ReplicaScore.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutliersTest {

    private static final long SECOND = 1_000_000_000;
    private static final int FAILS = 0;

    private final List<ReplicaLoad> replicas = Loads.replicas(3);
    private final RunningReplicas table = Loads.table(1, replicas);
    private final List<CallEvent> events = new ArrayList<>();

    /** Each replica takes its time for ten requests, or fails them. */
    private void serve(long now, int... millis) {
        for (int i = 0; i < 30; i++) {
            int time = millis[i % 3];
            replicas.get(i % 3).score().add(time == FAILS ? Result.FAILED : Result.ANSWERED, time * 1_000_000L);
        }
        table.history().reviewIfDue(table, now, events::add);
    }

    /** The replicas in the order in which they get requests, until none is chosen. */
    private List<Integer> chosen(long now) {
        List<ReplicaLoad> chosen = Stream.generate(() -> Loads.pick(table, now, new SplittableRandom(1)))
                .limit(3)
                .flatMap(Optional::stream)
                .toList();
        chosen.forEach(ReplicaLoad::release);
        return chosen.stream().map(replicas::indexOf).toList();
    }

    @Test
    void aSlowReplicaIsTheLastChoice() {
        serve(0, 500, 20, 30);

        assertThat(events).containsExactly(CallEvent.OUTLIER_SLOW);
        assertThat(chosen(0)).hasSize(3).endsWith(0);
    }

    @Test
    void aFailingReplicaGetsNoCallsForATimeThatDoubles() {
        serve(0, FAILS, 20, 20);
        assertThat(chosen(9 * SECOND)).containsOnly(1, 2);
        assertThat(chosen(10 * SECOND)).contains(0);

        serve(10 * SECOND, FAILS, 20, 20);
        assertThat(chosen(29 * SECOND)).containsOnly(1, 2);
        assertThat(chosen(30 * SECOND)).contains(0);
    }

    @Test
    void aFailingReplicaIsUsedIfNoOtherIsLeft() {
        serve(0, FAILS, 20, 20);
        replicas.get(1).drains();
        replicas.get(2).setReachable(false);

        assertThat(chosen(0)).containsExactly(0);
    }

    @Test
    void commonFaultsAndSmallDifferencesMakeNoOutlier() {
        serve(0, FAILS, FAILS, FAILS);
        serve(SECOND, FAILS, FAILS, 500);
        serve(2 * SECOND, 1, 1, 8);

        assertThat(events).isEmpty();
    }

    @Test
    void atMostHalfAreAvoided() {
        serve(0, FAILS, 500, 20);

        assertThat(events).hasSize(1);
    }
}
