package io.swell.controller.load.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.throughput.Totals;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** One of two replicas warms up. A call usually takes 10 ms. */
class ColdCallsTest {

    private final ColdCalls cold = new ColdCalls();
    private long seconds;
    private long calls;
    private long workedMicros;

    ColdCallsTest() {
        cold.setWarming(1);
        play(1, 0, 0);
    }

    @Test
    void timeBeyondTheUsualIsNoLoad() {
        play(10, 100, 15);
        assertThat(cold.totalMicros()).isEqualTo(5_000_000);
    }

    @Test
    void moreCallsCountInFull() {
        play(10, 900, 10);
        assertThat(cold.totalMicros()).isZero();
    }

    @Test
    void slowCallsOfTheWarmReplicaCount() {
        play(10, 100, 100);
        assertThat(cold.share()).isEqualTo(0.5);
    }

    @Test
    void callsThatStaySlowCountAgain() {
        play(100, 100, 20);
        assertThat(cold.areUnderWay()).isFalse();
        assertThat(cold.totalMicros()).isEqualTo(45_000_000);
    }

    @Test
    void remembersTheWarmUpOfOneReplicaThoughAllTogetherTookLonger() {
        play(30, 100, 15);
        cold.warmedUp(Duration.ofSeconds(20));
        cold.setWarming(0);
        play(5, 100, 15);
        assertThat(cold.warmUpSeconds()).isEqualTo(20);
        assertThat(cold.share()).isZero();
    }

    private void play(int length, int perSecond, int callMillis) {
        for (int i = 0; i < length; i++) {
            calls += perSecond;
            workedMicros += 1_000L * perSecond * callMillis;
            cold.watch(new Totals(++seconds * 1_000_000, calls, calls, 0, 0, workedMicros, 0, 0, 2), () -> 10_000);
        }
    }
}
