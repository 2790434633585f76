package io.swell.handle.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.handle.routing.Loads;
import io.swell.shared.probes.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReplicaLoadTest {

    private final ReplicaLoad load = Loads.replica(0);

    @Test
    void reservesUpToTheLimitAndNoFurther() {
        assertThat(load.tryReserve(2)).isTrue();
        assertThat(load.tryReserve(2)).isTrue();
        assertThat(load.tryReserve(2)).isFalse();
        assertThat(load.reserved()).isEqualTo(2);
        assertThat(load.hasRoom(2, 0)).isFalse();
    }

    @Test
    void reservesNothingBeyondALimitThatWasLowered() {
        Loads.fill(load, 3);
        assertThat(load.tryReserve(2)).isFalse();
        load.release();
        assertThat(load.tryReserve(2)).isFalse();
        load.release();
        assertThat(load.tryReserve(2)).isTrue();
    }

    @Test
    void refusesToReleaseASlotThatIsNotReserved() {
        assertThatThrownBy(load::release)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("echo#r0");
        assertThat(load.reserved()).isZero();
    }

    @Test
    void theBackOffGrowsWithEachRefusalUpToItsMaximum() {
        assertThat(backOffAfterRefusalAt(0)).isEqualTo(10);
        assertThat(backOffAfterRefusalAt(10)).isEqualTo(20);
        assertThat(backOffAfterRefusalAt(30)).isEqualTo(40);
        assertThat(backOffAfterRefusalAt(70)).isEqualTo(50);
        assertThat(backOffAfterRefusalAt(120)).isEqualTo(50);
    }

    @Test
    void refusalsOfRequestsSentBeforeTheBackOffCountAsOne() {
        backOffAfterRefusalAt(0);
        load.pause().refused(1, 10, 50);
        load.pause().refused(9, 10, 50);
        assertThat(load.pause().nextTryNanos(9)).isEqualTo(10);
        assertThat(backOffAfterRefusalAt(10)).isEqualTo(20);
    }

    @Test
    void anAnswerEndsTheBackOffAndForgetsEarlierRefusals() {
        backOffAfterRefusalAt(0);
        backOffAfterRefusalAt(10);
        load.leaveLine();
        assertThat(load.hasRoom(1, 11)).isTrue();
        assertThat(backOffAfterRefusalAt(12)).isEqualTo(10);
    }

    @Test
    void theBackOffHoldsAcrossTheOverflowOfTheClock() {
        load.pause().refused(Long.MAX_VALUE - 4, 10, 50);
        assertThat(load.hasRoom(1, Long.MIN_VALUE)).isFalse();
        assertThat(load.hasRoom(1, Long.MIN_VALUE + 5)).isTrue();
    }

    @Test
    void hasNoRoomOnceItDrains() {
        load.drains();
        load.leaveLine();
        assertThat(load.hasRoom(1, 0)).isFalse();
    }

    @Test
    void hasNoRoomWhileItCannotBeReached() {
        load.setNodeState(NodeState.UNREACHABLE);
        assertThat(load.hasRoom(1, 0)).isFalse();
        load.setNodeState(NodeState.REACHABLE);
        assertThat(load.hasRoom(1, 0)).isTrue();
    }

    @Test
    void concurrentThreadsNeverReserveMoreSlotsThanTheLimit() throws Exception {
        int threads = 4;
        CyclicBarrier start = new CyclicBarrier(threads);
        Callable<Boolean> worker = () -> {
            start.await(10, TimeUnit.SECONDS);
            boolean legal = true;
            for (int i = 0; i < 20_000; i++) {
                if (load.tryReserve(2)) {
                    legal &= load.reserved() <= 2;
                    load.release();
                }
            }
            return legal;
        };
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<Boolean>> results = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                results.add(pool.submit(worker));
            }
            for (Future<Boolean> result : results) {
                assertThat(result.get(30, TimeUnit.SECONDS)).isTrue();
            }
        } finally {
            pool.shutdownNow();
        }
        assertThat(load.reserved()).isZero();
    }

    /** The length of the back-off after a refusal at this time. */
    private long backOffAfterRefusalAt(long now) {
        load.pause().refused(now, 10, 50);
        long end = load.pause().nextTryNanos(now);
        assertThat(load.hasRoom(Integer.MAX_VALUE, end - 1)).isFalse();
        assertThat(load.hasRoom(Integer.MAX_VALUE, end)).isTrue();
        return end - now;
    }
}
