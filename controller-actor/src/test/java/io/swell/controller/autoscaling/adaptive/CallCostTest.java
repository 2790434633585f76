package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.autoscaling.adaptive.Interval.Pace;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One actor with turns of 100 ms, and a queue before it. */
final class CallCostTest {

    private static final double TURN_SECONDS = 0.1;

    /** Beside a growing queue, the running calls are a small difference of two large means, and may come out as none. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.3, 1, 2})
    void anActorsFirstTimeCountsHoweverManyCallsSeemedToRun(double calls) {
        CallCost cost = new CallCost();
        second(cost, 10, calls, 0);
        second(cost, 10, calls, 0);
        second(cost, 10, calls, TURN_SECONDS);

        assertThat(cost.replicaSeconds()).isCloseTo(TURN_SECONDS, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 60})
    void theBeginningOfAStallIsNoCost(int soundSeconds) {
        CallCost cost = after(soundSeconds);
        second(cost, 1, 1, 1);

        assertThat(cost.replicaSeconds()).isLessThan(1.5 * TURN_SECONDS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 60})
    void aStallIsNoCostForTheNextControllerEither(int soundSeconds) {
        ByteBuffer saved = ByteBuffer.allocate(100);
        after(soundSeconds).save(saved);
        CallCost cost = new CallCost();
        cost.restore(saved.flip());
        second(cost, 1, 1, 1);

        assertThat(cost.replicaSeconds()).isLessThan(1.5 * TURN_SECONDS);
    }

    private static CallCost after(int soundSeconds) {
        CallCost cost = new CallCost();
        for (int i = 0; i < soundSeconds; i++) {
            second(cost, 10, 1, TURN_SECONDS);
        }
        return cost;
    }

    /** The actor does not count as busy until its host has reported a time. */
    private static void second(CallCost cost, int ended, double calls, double actorSeconds) {
        Interval interval = new Interval(1, 16, ended, 0, 10, calls, actorSeconds > 0 ? 1 : 0, 1, 1, false, Pace.USUAL);
        cost.observe(interval, 1, false);
        cost.fitActor(actorSeconds, interval);
    }
}
