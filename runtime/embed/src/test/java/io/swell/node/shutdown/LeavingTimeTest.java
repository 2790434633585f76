package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.shared.config.SwellSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a node may take to shut down, so that its replicas can finish within their configured timeouts. */
class LeavingTimeTest {

    @ParameterizedTest(name = "{0}: {1} s")
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                                                          | 90",
                "swell.replica-host.replacement-timeout = 0                                  | 22",
                "swell.deployments.long { graceful-shutdown-timeout = 15m }                  | 1080",
                "swell.longest-job = 15m                                                     | 1080",
                "swell.deployments.long { graceful-shutdown-timeout = 1h30m }                | 6142",
                "swell.deployments.long { graceful-shutdown-timeout = 1e2s }                 | 180",
                "swell.deployment-defaults.graceful-shutdown-timeout = 1w                    | 680467",
                "swell.replica-host.replacement-timeout = PT10M                              | 697",
                "swell.deployments { a { graceful-shutdown-timeout = 100s }, b {} }          | 180",
                "swell.deployments.a { graceful-shutdown-timeout = soon }                    | 90",
                "swell.deployments.a = nonsense                                              | 90",
                "akka.coordinated-shutdown.phases.service-requests-done.timeout = 7s         | 7",
            })
    void theShutdownTimeoutCoversAllDeploymentsUnlessTheOperatorSetsIt(String operators, long seconds) {
        assertThat(phase(operators).toSeconds()).isEqualTo(seconds);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                                           | 20  | 60",
                "swell.longest-job = 5m                                       | 300 | 600",
                "swell { longest-job = 5m, handle.request-timeout = 7s }      | 300 | 7",
                "swell { longest-job = 5m, deployments.a.graceful-shutdown-timeout = 9s } | 9 | 600",
            })
    void theLongestJobSetsTheTimeoutsThatTheOperatorDoesNot(String operators, long drain, long request) {
        SwellSettings settings = SwellSettings.fromConfig(
                NodeMain.withDefaults(ConfigFactory.parseString("swell.deployments.a {}\n" + operators)));

        assertThat(settings.deployments().get(0).gracefulShutdownTimeout()).hasSeconds(drain);
        assertThat(settings.handle().requestTimeout()).hasSeconds(request);
    }

    @Test
    void swellNodeConfHasTheShutdownTimeoutOfTheDefaults() {
        assertThat(ConfigFactory.parseResources("swell-node.conf").getDuration(LeavingTime.PHASE_TIMEOUT))
                .isEqualTo(phase(""));
    }

    private static Duration phase(String operators) {
        return NodeMain.withDefaults(ConfigFactory.parseString(operators)).getDuration(LeavingTime.PHASE_TIMEOUT);
    }
}
