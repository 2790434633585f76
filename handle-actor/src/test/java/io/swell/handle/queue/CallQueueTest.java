package io.swell.handle.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.Loads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallQueueTest {

    private final CallQueue queue = new CallQueue();

    @Test
    void aParkedAttemptHoldsUpNoOtherAndReturnsToItsPlace() {
        Attempt a = add(0, 1);
        Attempt b = add(0, 2);
        List<ReplicaLoad> awaited = Loads.replicas(1);
        queue.park(a, awaited);

        assertThat(queue.first()).isSameAs(b);
        assertThat(queue.parked()).containsExactly(new CallQueue.Parked(awaited, a));
        queue.unpark();
        assertThat(drain()).containsExactly(a, b);
    }

    @Test
    void theNewestOfTheLowestRankIsDisplaced() {
        add(-1, 1);
        Attempt newest = add(-1, 2);
        add(0, 3);

        assertThat(queue.displacedBy(2)).isSameAs(newest);
        assertThat(queue.displacedBy(newest.call().rank())).isNull();
    }

    @Test
    void refusesToAddAnAttemptTwiceOrToRemoveAnUnknownOne() {
        Attempt a = add(0, 1);
        assertThatThrownBy(() -> queue.add(a)).isInstanceOf(IllegalStateException.class);
        queue.remove(a);
        assertThatThrownBy(() -> queue.remove(a)).isInstanceOf(IllegalStateException.class);
        assertThat(queue.size()).isZero();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {11, 12, 13})
    void behavesLikeAListByRankAndArrival(long seed) {
        RandomGenerator chance = new SplittableRandom(seed);
        List<Attempt> model = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            if (model.isEmpty() || chance.nextInt(5) < 2) {
                model.add(add(chance.nextInt(-1, 2), step));
            } else {
                Attempt any = model.remove(chance.nextInt(model.size()));
                queue.remove(any);
                if (chance.nextBoolean()) {
                    queue.add(any);
                    model.add(any);
                }
            }
            model.sort(Comparator.<Attempt>comparingInt(it -> -it.call().rank())
                    .thenComparingLong(it -> it.call().arrivedNanos()));
            assertThat(queue.size()).isEqualTo(model.size());
            assertThat(queue.first()).isSameAs(model.isEmpty() ? null : model.get(0));
        }
        assertThat(drain()).isEqualTo(model);
    }

    private Attempt add(int priority, long arrived) {
        Attempt attempt = Loads.call(priority, arrived, 100).newAttempt();
        queue.add(attempt);
        return attempt;
    }

    private List<Attempt> drain() {
        List<Attempt> all = new ArrayList<>();
        for (Attempt next = queue.first(); next != null; next = queue.first()) {
            queue.remove(next);
            all.add(next);
        }
        return all;
    }
}
