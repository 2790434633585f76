package io.swell.simulator.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.RecordedLoads;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeersOnRecordedLoadTest {

    /**
     * Compares a fixed size with the result of another simulator; {@link ReferenceSimulatorTest} compares the peers.
     */
    @Test
    void aFixedSizeHasTheSameCostAndLateRequestsAsInAnotherSimulator() throws IOException {
        Trace trace = RecordedLoads.languageModel();
        Conditions conditions = new Conditions(
                5, Duration.ofSeconds(10), Duration.ofSeconds(1), 1, 300, Conditions.warmReplicas(trace, 5));

        Outcome outcome = Baseline.named("fixed").play(trace, conditions);

        assertThat(conditions.warmReplicas()).isEqualTo(12);
        assertThat(outcome.replicaSeconds()).isCloseTo(28_080, within(0.005 * 28_080));
        assertThat(outcome.violationRate()).isCloseTo(0.0008, within(0.0002));
        assertThat(outcome.scaleEvents()).isZero();
    }

    /** 147,000 requests in an hour. The limit is generous, since the machine may be busy. */
    @Test
    void anHourIsSimulatedInSeconds() {
        double[] arrivals = new double[147_000];
        double[] services = new double[147_000];
        for (int i = 0; i < arrivals.length; i++) {
            arrivals[i] = i * 3_600.0 / arrivals.length;
            services[i] = 0.1 + i % 20 * 0.1;
        }
        Trace trace = Trace.of(arrivals, services);
        Conditions conditions = new Conditions(
                5, Duration.ofSeconds(10), Duration.ofSeconds(1), 1, 300, Conditions.warmReplicas(trace, 5));
        for (String name : List.of("ray-serve", "ray-serve-fast", "knative", "hpa-external", "hpa-utilization")) {
            long began = System.nanoTime();
            Outcome outcome = Baseline.named(name).play(trace, conditions);
            double seconds = (System.nanoTime() - began) / 1e9;
            System.out.printf("%,d requests under %s: %.2f s%n", outcome.requests(), name, seconds);
            assertThat(seconds).isLessThan(5);
        }
    }
}
