package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.swell.replica.TestSystems;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.processors.ProcessGauge;
import io.swell.replica.processors.ServiceThreads;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActiveDeploymentsTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");

    private final ReplicaInventory inventory = new ReplicaInventory();
    private final ActiveDeployments active = new ActiveDeployments();
    private final RequestGauge gauge = new RequestGauge(Duration.ofSeconds(20), System::nanoTime, nanos -> {});
    private final ActorTestKit kit = ActorTestKit.create();
    private final HostProcessors processors = new HostProcessors(
            new ProcessGauge(),
            active::used,
            new UserDispatchers(kit.system(), "akka.actor.default-dispatcher"),
            ServiceThreads.get(kit.system()),
            TestSystems.SETTINGS);

    @AfterEach
    void close() {
        kit.shutdownTestKit();
    }

    @Test
    void aDeploymentIsReadFromEachFirstRequestUntilItIsIdleAgain() {
        inventory.add(new HostedEntry(
                new ReplicaId(SHOP, "a"),
                TestSystems.spec(1),
                kit.system().ignoreRef(),
                gauge,
                new WarmUp(Duration.ZERO, Duration.ZERO)));
        gauge.whenUsed(() -> active.used(SHOP));
        assertThat(readingsAmong(50)).isZero();

        for (int round = 0; round < 2; round++) {
            gauge.has(1_000, 0);
            assertThat(readingsAmong(50))
                    .as("while requests run without a thread")
                    .isEqualTo(50);
            gauge.has(0, 0);
            assertThat(readingsAmong(50)).isBetween(1, ActiveDeployments.FURTHER_READINGS + 1);
        }
    }

    private int readingsAmong(int checks) {
        int readings = 0;
        for (int i = 0; i < checks; i++) {
            Map<DeploymentId, List<HostedEntry>> hosted = active.next(inventory::of);
            processors.check(hosted, cpu -> {});
            readings += hosted.size();
        }
        return readings;
    }
}
