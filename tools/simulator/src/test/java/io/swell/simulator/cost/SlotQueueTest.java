package io.swell.simulator.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.simulator.Callers;
import io.swell.simulator.Conditions;
import io.swell.simulator.FixedSize;
import io.swell.simulator.Outcome;
import io.swell.simulator.Simulation;
import io.swell.simulator.Trace;
import io.swell.simulator.Traces;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SlotQueueTest {

    @Test
    void hasTheSameLateRequestsAsThePoolThatSwellIsPlayedOn() {
        for (int seed = 0; seed < 30; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Trace trace = Traces.wild(1_000, random);
            int replicas = 1 + random.nextInt(8);
            double timeout = seed % 2 == 0 ? Callers.NO_TIMEOUT : 1 + random.nextDouble(5);
            Conditions conditions = new Conditions(3, Duration.ZERO, Duration.ofMillis(500), 1, 9, replicas)
                    .withCallers(Callers.PATIENT.withTimeout(timeout));
            Outcome pool = Simulation.run("fixed", trace, conditions, _ -> new FixedSize(), Witness.NOBODY);

            SlotQueue queue = new SlotQueue(trace, 0.5, timeout);
            for (double now = 0; now < trace.end() + trace.work(); now += random.nextDouble(20)) {
                queue.resize(3 * replicas, now);
            }
            queue.playUntil(1e6);

            assertThat(queue.late()).as("seed " + seed).isEqualTo(Math.round(pool.violationRate() * trace.size()));
            if (pool.timedOut() == 0) {
                assertThat(queue.busySeconds()).as("seed " + seed).isCloseTo(trace.work(), within(1e-6));
            } else {
                assertThat(queue.busySeconds()).as("seed " + seed).isLessThan(trace.work());
                assertThat(pool.waitMax()).as("seed " + seed).isEqualTo(timeout);
            }
        }
    }

    @Test
    void countsRequestsWhileTheyWait() {
        SlotQueue queue =
                new SlotQueue(Trace.of(new double[] {0, 1, 9.5}, new double[] {4, 4, 4}), 1, Callers.NO_TIMEOUT);
        queue.playUntil(10);
        assertThat(queue.waitingSeconds()).isEqualTo(10 + 9 + 0.5);
        assertThat(queue.late()).isEqualTo(2);

        queue.resize(1, 10);
        queue.playUntil(15);
        assertThat(queue.waitingSeconds()).isEqualTo(10 + 13 + 5.5);
        assertThat(queue.busySeconds()).isEqualTo(5);
    }

    @Test
    void requestsInRemovedSlotsDoNotBlockTheOthers() {
        SlotQueue queue =
                new SlotQueue(Trace.of(new double[] {0, 0, 2}, new double[] {100, 100, 1}), 1, Callers.NO_TIMEOUT);
        queue.resize(4, 0);
        queue.resize(2, 1);
        queue.playUntil(10);

        assertThat(queue.late()).isZero();
    }
}
