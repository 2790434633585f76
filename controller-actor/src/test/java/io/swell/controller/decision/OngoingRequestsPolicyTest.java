package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OngoingRequestsPolicyTest {

    private final AutoscalingPolicy policy = AutoscalingPolicy.named("ongoing-requests");

    @ParameterizedTest(name = "{0} ongoing, {1} running, target {2}: wants {3}")
    @CsvSource({
        "0, 3, 3, 0",
        "1, 1, 1, 0.5",
        "10, 3, 3, 5",
        "21, 3, 9, 10.5",
        "50, 0, 4, 4", // without running replicas: the present target
        "0, 0, 4, 4",
    })
    void wantsReplicasSoThatEachHasTargetOngoingRequests(double ongoing, int running, int target, double desired) {
        AutoscalingContext context = new AutoscalingContext(
                Declared.deployment().targetOngoing(2).config(),
                Declared.SLOTS,
                Observations.uncounted(0, 0, ongoing, 0, running, Coverage.complete(1)),
                ongoing,
                ongoing,
                target);
        assertThat(policy.desiredReplicas(context)).isEqualTo(desired);
    }

    @Test
    void isFoundByItsName() {
        assertThat(AutoscalingPolicy.names()).contains("ongoing-requests");
        for (String name : AutoscalingPolicy.names()) {
            assertThat(AutoscalingPolicy.named(name)).isNotNull();
        }
    }

    @Test
    void anUnknownNameIsRefusedWithTheKnownOnes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AutoscalingPolicy.named("crystal-ball"))
                .withMessageStartingWith("policy must be one of [")
                .withMessageContaining("ongoing-requests")
                .withMessageEndingWith("was: crystal-ball");
    }
}
