package io.swell.node.page.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.replay.SettingChanges;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetailViewTest {

    @Test
    void whatIfOffersNoDelaysForAFixedNumber() {
        DeploymentConfig config = SwellSettings.fromConfig(ConfigFactory.parseString("swell.deployments.a.replicas = 3")
                        .withFallback(ConfigFactory.load()))
                .deployments()
                .get(0);

        assertThat(DetailView.Settings.of(config).autoscaling())
                .containsEntry("max-replicas", "3")
                .doesNotContainKey("upscale-delay");
    }

    @ParameterizedTest
    @CsvSource({
        "adaptive, slo.violations, target-ongoing-requests",
        "adaptive, slo.wait, upscale-delay",
        "backlog, backlog.drain-within, target-ongoing-requests",
        "panic-window, panic-window.stable-window, upscale-delay",
        "target-tracking, target-tracking.sync-period, look-back-period",
        "ongoing-requests, upscale-delay, slo.violations"
    })
    void whatIfOffersTheKeysThatThePolicyReads(String policy, String read, String ignored) {
        DeploymentConfig config = SwellSettings.fromConfig(ConfigFactory.parseString(
                                "swell.deployments.a.autoscaling { min-replicas = 2, max-replicas = 9, slo.wait = 1s, policy = "
                                        + policy + " }")
                        .withFallback(ConfigFactory.load()))
                .deployments()
                .get(0);

        Map<String, String> offered = DetailView.Settings.of(config).autoscaling();

        assertThat(offered).containsKeys(read, "max-replicas", "policy").doesNotContainKey(ignored);
        assertThat(new SettingChanges(offered).applyTo(config).autoscaling())
                .as("the values shown are the present ones")
                .isEqualTo(config.autoscaling());
    }
}
