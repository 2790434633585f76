package io.swell.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.status.diagnosis.Seen;
import io.swell.controller.status.diagnosis.Symptoms.Plateau;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Shares;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class BottleneckTextTest {

    private static final DeploymentId ORDERS = new DeploymentId("orders");
    private static final Optional<Plateau> FLAT = Seen.flat(OptionalInt.of(2));

    /** Two replicas on a host with two processors. */
    private static ProcessorUse on(double cpu, HostUse.Share... shares) {
        ProcessorUse use = new ProcessorUse(ORDERS);
        use.add(2, new HostUse(2, cpu, cpu > 1.8, 100, 400, List.of(shares)));
        return use;
    }

    private static String diagnosis(Optional<Plateau> plateau, ProcessorUse use) {
        Seen seen = new Seen();
        seen.plateau = plateau;
        seen.slowdown = plateau.isPresent() ? Slowdown.FULL_BEHIND : Slowdown.NONE;
        seen.hosts = use;
        return BottleneckText.of(seen.diagnosis(), "request");
    }

    @Test
    void withFreeProcessorsTheLimitIsBehindTheHandler() {
        assertThat(diagnosis(FLAT, on(0.2)))
                .isEqualTo(
                        "from 10 to 100 concurrent requests, throughput stayed at 77/s and took 10 times as long; the limit is behind the handler, such as a database or a lock, so more replicas do not help");
        assertThat(diagnosis(
                        Optional.of(new Plateau(Seen.window(20, 1), Seen.window(80, 100), OptionalInt.of(2))), on(0.2)))
                .startsWith(
                        "from 1 to 100 concurrent requests, throughput rose only from 20 to 80/s and took 25 times as long;");
    }

    @Test
    void starvedThreadsNeedNoComparison() {
        assertThat(diagnosis(Optional.empty(), on(2, Shares.withoutCalls(ORDERS, 2, 1.9, true, 8))))
                .isEqualTo(
                        "the CPU of its node is saturated (Swell gets 2 of 2 cores), so more replicas help only on other nodes; at most 8 requests run concurrently, to protect the node");
    }

    @Test
    void aBusyHostIsBlamedOnlyIfNoOtherDeploymentExplainsIt() {
        ProcessorUse besideAHeavyOne = on(2, Shares.withoutCalls(new DeploymentId("search"), 1, 1.9, true, 0));

        assertThat(diagnosis(FLAT, on(2))).contains("CPU of its node is saturated");
        assertThat(diagnosis(FLAT, besideAHeavyOne)).contains("behind the handler");
        assertThat(diagnosis(Optional.empty(), besideAHeavyOne)).isEmpty();
    }

    @Test
    void saysWhatToDeclareOnlyIfReplicasUseFarMore() {
        ProcessorUse use = on(1.5, Shares.withoutCalls(ORDERS, 2, 1.46, false, 0));

        assertThat(BottleneckText.cpuAdvice(use, 0.1))
                .isEqualTo("each replica uses 0.73 cores and declares 0.1; declare resources.cpu = 0.8");
        assertThat(BottleneckText.cpuAdvice(use, 0.5)).isEmpty();
        assertThat(BottleneckText.cpuAdvice(on(0.1, Shares.withoutCalls(ORDERS, 2, 0.06, false, 0)), 0.01))
                .isEmpty();
    }
}
