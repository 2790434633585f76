package io.swell.controller.decision;

import static io.swell.controller.load.Reported.A;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.controller.load.slots.CallUse;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadSnapshot;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One replica has answered 2,000 calls a second for five minutes, ten at a time. Then its totals stand still for 3 s. */
class PausedControllerTest {

    private static final long SECOND = 1_000_000;
    private static final int WARM_SECONDS = 300;
    private static final DeploymentId SHOP = new DeploymentId("shop");

    private final SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                    "swell.deployments.shop { max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms } }")
            .withFallback(ConfigFactory.defaultReference()));
    private final Autoscaler autoscaler = new Autoscaler(settings.controller(), () -> 0);
    private long sequence;

    PausedControllerTest() {
        autoscaler.load().admit(A, true, true);
        autoscaler.deploy(settings.deployments().get(0), 0);
        autoscaler.observeRunning(SHOP, 1);
        autoscaler.observeUse(Map.of(SHOP, new CallUse(0.2, 10, 0, 0, 20)));
        for (int second = 1; second <= WARM_SECONDS; second++) {
            report(second, second);
        }
        assertThat(slots()).isGreaterThan(15);
    }

    @Test
    void aTimeWithoutReportsTakesNoSlotAndAddsNoReplica() {
        int before = slots();

        autoscaler.decide((WARM_SECONDS + 3) * SECOND);
        assertThat(slots()).isEqualTo(before);

        for (int second = WARM_SECONDS + 4; second < WARM_SECONDS + 30; second++) {
            report(second, second);
            assertThat(autoscaler.target(SHOP)).isEqualTo(1);
        }
    }

    @Test
    void reportsWithoutAnswersStillTakeSlots() {
        for (int second = WARM_SECONDS + 1; second <= WARM_SECONDS + 4; second++) {
            report(second, WARM_SECONDS);
        }

        assertThat(slots()).isEqualTo(5);
    }

    private int slots() {
        return autoscaler.of(SHOP).slots().present();
    }

    private void report(int second, long servedSeconds) {
        long answers = 2_000 * servedSeconds;
        LoadSnapshot load = new LoadSnapshot(0, 10, 0, 10 * servedSeconds * SECOND, answers + 10, answers, 0, 0, 0);
        autoscaler
                .load()
                .record(
                        Reported.by(A, sequence + 1)
                                .on(sequence++)
                                .names(0, SHOP.name())
                                .row(0, 1, load)
                                .build(),
                        second * SECOND);
        autoscaler.decide(second * SECOND);
    }
}
