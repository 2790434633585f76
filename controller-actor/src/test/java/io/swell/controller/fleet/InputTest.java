package io.swell.controller.fleet;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.controller.fleet.deployments.FleetTiming;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.config.ResourceAmounts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Bad input is refused with key, rule and value. */
final class InputTest {

    @Test
    void aVersionMustNotBeBlank() {
        assertThatThrownBy(() -> template(" ", ResourceAmounts.NONE, Duration.ZERO))
                .hasMessage("version must not be blank, was: ' '");
    }

    @Test
    void aTimeoutMustNotBeNegative() {
        assertThatThrownBy(() -> template("v1", ResourceAmounts.NONE, Duration.ofSeconds(-1)))
                .hasMessage("graceful-shutdown-timeout must not be negative, was: PT-1S");
    }

    // With a timeout of 0, an order would be repeated within the same plan.
    @Test
    void theOrderTimeoutMustBePositive() {
        assertThatThrownBy(() -> new FleetTiming(0, 1, 1, 1))
                .hasMessage("order-timeout must be at least 1 microsecond, was: 0");
    }

    @Test
    void aTimeBeyondTheLargestNumberMeansNever() {
        assertThat(Micros.after(5, Micros.of(Duration.ofSeconds(Long.MAX_VALUE))))
                .isEqualTo(Micros.NEVER);
        assertThat(Micros.after(-5, 7)).isEqualTo(2);
    }
}
