package io.swell.simulator.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.RecordedLoads;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.time.Duration;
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
}
