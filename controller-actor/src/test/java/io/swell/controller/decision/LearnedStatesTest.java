package io.swell.controller.decision;

import static io.swell.controller.load.Reported.A;
import static io.swell.controller.load.Reported.B;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Saving the learned state of a thousand deployments. Each of the first half has one ongoing request. */
class LearnedStatesTest {

    private static final int DEPLOYMENTS = 1_000;
    private static final long SECOND = 1_000_000;

    private final Autoscaler autoscaler =
            new Autoscaler(SwellSettings.fromConfig(ConfigFactory.load()).controller(), () -> 0);

    @BeforeEach
    void deployed() {
        String[] names = new String[DEPLOYMENTS];
        Arrays.setAll(names, number -> "d" + number);
        autoscaler.load().admit(A, true, true);
        Reported report = Reported.by(A, 1).names(0, names);
        for (int number = 0; number < DEPLOYMENTS; number++) {
            autoscaler.deploy(
                    new DeploymentId(names[number]),
                    Declared.deployment().slo(1, 0.01).policy("adaptive").config(),
                    Declared.SLOTS,
                    0);
            autoscaler.observeRunning(new DeploymentId(names[number]), 1);
            report.row(number, 1, Reported.load(0, number < DEPLOYMENTS / 2 ? 1 : 0));
        }
        autoscaler.load().record(report.build(), 0);
        autoscaler.decide(0);
    }

    @Test
    void savesEachChangingStateOnceAMinuteSpreadOverTheMinute() {
        int[] first = savedInEachSecondFrom(1);
        int[] second = savedInEachSecondFrom(61);

        assertThat(IntStream.of(second).sum()).isEqualTo(DEPLOYMENTS / 2);
        assertThat(IntStream.of(second).max().orElseThrow()).isLessThanOrEqualTo(20);
        assertThat(IntStream.of(first).sum()).isBetween(DEPLOYMENTS / 2 - 20, DEPLOYMENTS / 2);
    }

    @Test
    void idleDeploymentsAreNotSavedAgain() {
        savedInEachSecondFrom(1);
        autoscaler.load().admit(B, true, true);
        autoscaler.load().record(Reported.by(B, 1).build(), 60 * SECOND);

        assertThat(IntStream.of(savedInEachSecondFrom(61)).sum()).isEqualTo(DEPLOYMENTS / 2);
        assertThat(autoscaler.of(new DeploymentId("d900")).explain().atMicros()).isEqualTo(61 * SECOND);
    }

    private int[] savedInEachSecondFrom(int begin) {
        return IntStream.range(begin, begin + 60)
                .map(second -> {
                    autoscaler.decide(second * SECOND);
                    return autoscaler.takePolicyStates(second * SECOND).size();
                })
                .toArray();
    }
}
