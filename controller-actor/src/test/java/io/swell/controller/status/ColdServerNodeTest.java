package io.swell.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.load.Reported;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each node answers 30 requests a second. Without a queue it is half full; with one it is full, and its requests are late. */
class ColdServerNodeTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");

    private final Autoscaler autoscaler = start();
    private final LoadMeter meter = new LoadMeter(0);
    private long second;

    private static Autoscaler start() {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                        "swell.deployments.shop { server = true, autoscaling { max-replicas = 20, slo.wait = 500ms } }")
                .withFallback(ConfigFactory.defaultReference()));
        Autoscaler started = new Autoscaler(settings.controller(), () -> 0);
        started.load().admit(Reported.A, true, true);
        started.deploy(settings.deployments().get(0), 0);
        return started;
    }

    private void play(int seconds, int... queues) {
        for (int i = 0; i < seconds; i++) {
            long now = ++second * 1_000_000;
            meter.holds(1_000 * now, IntStream.of(queues).sum(), 5 * queues.length, 30L * queues.length);
            for (int node = 0; node < queues.length; node++) {
                report(node, queues[node], now);
            }
            autoscaler
                    .load()
                    .record(
                            Reported.by(Reported.A, second)
                                    .names(0, "shop")
                                    .row(0, 1, meter.read(1_000 * now))
                                    .build(),
                            now);
            autoscaler.observeRunning(SHOP, queues.length);
            autoscaler.decide(now);
        }
    }

    private void report(int node, int queue, long now) {
        IntStream.range(0, 30).forEach(request -> meter.served(1_000 * now, false, queue > 0));
        String cpu = Part.CPU.words();
        double full = queue > 0 ? 1 : 0.5;
        var progress = new ServerUse.Progress(30, 0, cpu, /* onPurpose= */ 0);
        autoscaler.observeServer(
                new ServerUse(
                        SHOP,
                        ProcessId.of("node-" + node, 1),
                        true,
                        full,
                        cpu,
                        5,
                        queue,
                        full,
                        progress,
                        /* startSeconds= */ 0,
                        /* sizeUnknown= */ false,
                        Optional.empty()),
                now);
    }

    private String advice() {
        return ServerText.slowStart(new Symptoms.NodeSize(10, Part.CPU, false, nodes().needsSlowStart()));
    }

    private ServerNodes nodes() {
        return (ServerNodes) autoscaler.of(SHOP).slots();
    }

    @Test
    void itsCostAndItsQueueCountOnlyAfterThreeMinutes() {
        play(60, 0, 0);

        play(170, 0, 0, 500);
        assertThat(nodes().fullness(15, 3).busyReplicas()).isEqualTo(1.5);
        assertThat(nodes().fullness(15, 3).curableShare()).isZero();

        play(20, 0, 0, 500);
        assertThat(nodes().fullness(15, 3).busyReplicas()).isEqualTo(2);
        assertThat(nodes().fullness(15, 3).curableShare()).isOne();
    }

    @Test
    void itsLateRequestsBringTheAdviceOfSlowStartUntilMoreAreLateElsewhere() {
        play(60, 0, 0);
        play(30, 0, 0, 100);
        play(600, 0, 0, 0);
        assertThat(advice()).contains("nodes in their first 3 min", "slow start");

        play(60, 100, 0, 0);
        assertThat(advice()).isEmpty();
    }

    @Test
    void aWarmNodeThatWasSilentIsNotNewWhenItReturns() {
        play(60, 0, 0, 0);
        play(20, 0, 0);
        play(10, 0, 0, 500);

        assertThat(nodes().fullness(15, 3).curableShare()).isOne();
    }

    @Test
    void itIsNotBlamedForAnOverloadOfAllNodes() {
        play(60, 0, 0);
        play(60, 100, 100, 120);

        assertThat(nodes().fullness(15, 3).curableShare()).isGreaterThan(0.9);
        assertThat(advice()).isEmpty();
    }

    @Test
    void theNodesThatANewControllerFindsAreNotNew() {
        play(2, 0, 0);
        play(60, 0, 0, 100);

        assertThat(nodes().fullness(15, 3).curableShare()).isOne();
        assertThat(advice()).isEmpty();
    }
}
