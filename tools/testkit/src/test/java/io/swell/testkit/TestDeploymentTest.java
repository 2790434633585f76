package io.swell.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.metric.MetricOverReplicas;
import io.swell.shared.config.InvalidConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestDeploymentTest {

    @Test
    void aPolicySeesTheSettingsAndTheLoad() {
        AutoscalingContext context = TestDeployment.of(
                        "max-ongoing-requests = 7, autoscaling.target-ongoing-requests = 4")
                .replicas(2, 3)
                .load(20, 6)
                .context();

        assertThat(AutoscalingPolicy.named("ongoing-requests").desiredReplicas(context))
                .isEqualTo(5);
        assertThat(context.slots()).isEqualTo(7);
        assertThat(context.liveQueued()).isEqualTo(6);
        assertThat(context.running()).isEqualTo(2);
        assertThat(context.target()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"mean, 6", "max, 12", "min, 2"})
    void loadIsAggregatedOverTheLookBackPeriod(String function, double expected) {
        AutoscalingContext context = TestDeployment.of(
                        "autoscaling { look-back-period = 10s, aggregation-function = " + function + " }")
                .load(100, 0)
                .after(ofSeconds(1))
                .load(2, 0)
                .after(ofSeconds(20))
                .load(12, 0)
                .after(ofSeconds(4))
                .context();

        assertThat(context.ongoing()).isEqualTo(expected);
        assertThat(context.nowMicros()).isEqualTo(25_000_000);
        assertThat(context.integralMicros()).isEqualTo(188_000_000);
    }

    @Test
    void aContextKeepsTheMetricsAndCountsOfItsTime() {
        TestDeployment deployment =
                TestDeployment.of("").metric("backlog", 150, 250).count(5, 3, 1);
        AutoscalingContext first = deployment.context();
        AutoscalingContext second = deployment.metric("backlog").count(2, 4, 0).context();

        assertThat(first.metric("backlog")).contains(new MetricOverReplicas(2, 400));
        assertThat(first.counts().arrivals()).isEqualTo(5);
        assertThat(second.metric("backlog")).isEmpty();
        assertThat(second.counts().ends()).isEqualTo(7);
    }

    @Test
    void namesAWrongSetting() {
        assertThatThrownBy(() -> TestDeployment.of("autoscaling.max-replica = 3"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("nearest: max-replicas");
    }
}
