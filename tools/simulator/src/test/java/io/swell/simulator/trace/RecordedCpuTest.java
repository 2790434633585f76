package io.swell.simulator.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Trace;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RecordedCpuTest {

    private static Trace drawn(RecordedCpu cpu) {
        return new RecordedLoad(
                        new DeploymentId("it"),
                        0,
                        List.of(new RecordedSpan(0, 10, 100, 100, 50)),
                        new ServiceShape(new double[0]),
                        cpu,
                        ActorUse.NONE)
                .trace(Optional.empty(), new RequestLimit(1_000), new SplittableRandom(1));
    }

    @Test
    void theRecordedWaitForACpuIsLeftToTheSimulation() {
        Trace plain = drawn(RecordedCpu.NONE);
        Trace measured = drawn(new RecordedCpu(50, 10, 30, 1));

        assertThat(plain.hasCpu()).isFalse();
        assertThat(measured.work()).isCloseTo(0.4 * plain.work(), within(1e-6));
        assertThat(measured.cpuWork()).isCloseTo(0.2 * plain.work(), within(1e-6));
    }
}
