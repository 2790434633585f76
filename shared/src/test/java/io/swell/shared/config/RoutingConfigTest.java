package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RoutingConfigTest {

    private static DeploymentConfig read(String keys) {
        return Reading.settings("swell.deployments.echo { " + keys + " }")
                .deployments()
                .get(0);
    }

    @Test
    void theTextOfAConfigurationWithDefaultRoutingHasNoneOfItsKeys() {
        assertThat(read("").routing()).isEqualTo(RoutingConfig.DEFAULT);
        assertThat(DeploymentText.of(read(""))).doesNotContain("idempotent", "retries", "avoid-outliers");
    }

    @Test
    void everyKeyIsReadAndWritten() {
        DeploymentConfig config =
                read("idempotent = true, avoid-outliers = false, retries { budget = 5%, hedge-after = p90 }");

        assertThat(config.routing())
                .isEqualTo(new RoutingConfig(
                        true,
                        0.05,
                        OptionalInt.of(90),
                        false,
                        BatchConfig.DEFAULT,
                        /* http= */ false,
                        /* statelessBroadcasts= */ false));
        assertThat(DeploymentText.read(config.id(), DeploymentText.of(config))).isEqualTo(config);
    }

    @Test
    void slotsThatCannotFillABatchAreRefused() {
        assertThat(read("max-ongoing-requests = 16, batch.max-size = 16")
                        .routing()
                        .batch()
                        .maxSize())
                .contains(16);
        assertThatThrownBy(() -> read("batch.max-size = 16"))
                .hasMessageContaining(
                        "max-ongoing-requests must be at least batch.max-size (16), or no batch can fill");
    }

    @Test
    void everyBrokenRuleIsNamed() {
        assertThatThrownBy(() -> read("idempotent = 1, retries { budget = 20, hedge-after = p100 }"))
                .hasMessageContainingAll(
                        "idempotent must be true or false",
                        "retries.budget must be from 0 to 100 %",
                        "retries.hedge-after must be a percentile from p50 to p99");
    }
}
