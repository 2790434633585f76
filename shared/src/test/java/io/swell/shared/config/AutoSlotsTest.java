package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoSlotsTest {

    private static DeploymentConfig read(String keys) {
        return Reading.settings("swell.deployments.it { " + keys + " }")
                .deployments()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas = 1 | false | 5",
                "max-ongoing-requests = 300, max-auto-requests = 7 | false | 300",
                "max-ongoing-requests = auto | true | 200",
                "max-ongoing-requests = AUTO, max-auto-requests = 7 | true | 7"
            })
    void isReadAndSurvivesBeingApplied(String keys, boolean isMeasured, int most) {
        DeploymentConfig config = read(keys);

        assertThat(config.measuresSlots()).isEqualTo(isMeasured);
        assertThat(config.maxOngoingRequests()).isEqualTo(most);
        assertThat(DeploymentText.read(config.id(), DeploymentText.of(config))).isEqualTo(config);
    }

    @Test
    void theTextOfAFixedNumberHasNoKeyOfMeasuredSlots() {
        assertThat(DeploymentText.of(read("max-ongoing-requests = 9"))).doesNotContain("max-auto", "measures");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "automatic | must be a whole number or auto",
                "auto, max-auto-requests = 0 | max-auto-requests must be at least 1",
                "auto, batch.max-size = 8 | must be a number beside batch.max-size",
                "auto, hosted = false | must be a number for a scale target"
            })
    void refuses(String value, String rule) {
        assertThat(Reading.problems("swell.deployments.it { max-ongoing-requests = " + value + " }"))
                .singleElement()
                .asString()
                .contains(rule);
    }
}
