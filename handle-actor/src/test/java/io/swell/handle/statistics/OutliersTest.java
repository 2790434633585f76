package io.swell.handle.statistics;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.routing.SimulatedCalls;
import io.swell.handle.routing.SimulatedCalls.Work;
import io.swell.shared.protocol.RequestOutcome;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutliersTest {

    private static final Work SOUND = new Work(100 * MILLI, false);
    private static final Work FAILS = new Work(MILLI, true);
    private static final Work SLOW = new Work(SECOND, false);

    private final SimulatedCalls swell = new SimulatedCalls();
    private int failed;
    private int slow;

    /** Makes calls at a steady rate, until all have ended. */
    private void call(int perSecond, int seconds, IntFunction<Work> requests) {
        failed = 0;
        slow = 0;
        for (int i = 0; i < perSecond * seconds; i++) {
            Work work = requests.apply(i);
            long due = swell.clock.now + i * SECOND / perSecond;
            swell.clock.after(
                    due - swell.clock.now,
                    () -> swell.call(0, work, 0, 3 * SECOND, outcome -> {
                        failed += outcome instanceof RequestOutcome.Failure ? 1 : 0;
                        slow += swell.clock.now - due >= SECOND ? 1 : 0;
                    }));
        }
        swell.clock.run();
    }

    @Test
    void aSlowReplicaGetsFewCalls() {
        swell.run(4, 5);
        swell.atReplica = (replica, work) -> replica == 0 ? SLOW : work;
        call(50, 15, i -> SOUND);
        call(50, 120, i -> SOUND);

        assertThat(swell.events).containsOnly(CallEvent.OUTLIER_SLOW);
        assertThat(slow).as("of 6,000").isLessThan(50);
    }

    @Test
    void aSlowReplicaIsUsedWhenTheOthersAreFull() {
        swell.run(2, 5);
        swell.atReplica = (replica, work) -> replica == 0 ? SLOW : work;
        call(54, 120, i -> SOUND);

        assertThat(swell.events).contains(CallEvent.OUTLIER_SLOW);
        assertThat(failed).isZero();
    }

    @Test
    void aBrokenReplicaDoesNotEmptyTheQueueAndIsAvoidedLongerEachTime() {
        swell.run(3, 2);
        swell.atReplica = (replica, work) -> replica == 0 ? FAILS : work;
        call(40, 120, i -> SOUND);

        assertThat(swell.events).containsOnly(CallEvent.OUTLIER_FAILING).hasSize(4);
        assertThat(failed).as("of 4,800").isLessThan(300);
    }

    @Test
    void aReplicaThatFailsHalfOfItsRequestsIsFound() {
        SplittableRandom chance = new SplittableRandom(1);
        swell.run(3, 5);
        swell.atReplica = (replica, work) -> replica == 0 && chance.nextBoolean() ? FAILS : work;
        call(10, 30, i -> SOUND);

        assertThat(swell.events).containsOnly(CallEvent.OUTLIER_FAILING);
    }

    @Test
    void aReplicaThatWorksAgainIsUsedBeforeCallsTimeOut() {
        swell.run(2, 2);
        swell.atReplica = (replica, work) -> replica == 0 ? FAILS : work;
        call(15, 4, i -> SOUND);
        assertThat(swell.events).containsExactly(CallEvent.OUTLIER_FAILING);

        swell.atReplica = (replica, work) -> work;
        call(36, 20, i -> SOUND);
        assertThat(failed + slow).isZero();
    }

    @Test
    void aBrokenReplicaIsUsedIfNoOtherIsLeft() {
        swell.run(2, 2);
        swell.atReplica = (replica, work) -> replica == 0 ? FAILS : work;
        call(15, 4, i -> SOUND);
        swell.replicas().get(1).drains();
        call(15, 2, i -> SOUND);

        assertThat(failed).isEqualTo(30);
        assertThat(slow).as("none waited").isZero();
    }

    @Test
    void aFaultThatAllShareMakesNoOutlier() {
        swell.run(3, 5);
        call(20, 30, i -> FAILS);
        call(10, 30, i -> SLOW);

        assertThat(swell.events).isEmpty();
    }

    @Test
    void atMostHalfAreAvoided() {
        swell.run(3, 5);
        swell.atReplica = (replica, work) -> replica == 0 ? FAILS : replica == 1 ? SLOW : work;
        call(50, 9, i -> SOUND);

        assertThat(swell.events).hasSize(1);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void invalidRequestsAndMixedSizesMakeNoOutlier(long seed) {
        SplittableRandom chance = new SplittableRandom(seed);
        swell.run(chance.nextInt(2, 6), 5);
        double invalid = chance.nextDouble(0.3);
        double large = chance.nextDouble(0.4);
        call(15, 300, i -> chance.nextDouble() < invalid ? FAILS : chance.nextDouble() < large ? SLOW : SOUND);

        assertThat(swell.events).isEmpty();
    }

    @Test
    void aSeriesOfInvalidRequestsAtOneReplicaMakesNoOutlier() {
        swell.run(2, 1);
        call(14, 10, i -> SOUND);
        swell.call(0, SLOW, 0, 3 * SECOND, outcome -> {});
        call(200, 1, i -> FAILS);
        call(14, 10, i -> SOUND);

        assertThat(swell.events).isEmpty();
    }
}
