package io.swell.controller;

import static io.swell.controller.load.Reported.A;
import static io.swell.controller.load.Reported.B;
import static io.swell.controller.load.Reported.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.intake.SilenceWatch;
import io.swell.controller.load.Reported;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Reports are due every second; a process without a report for ten seconds counts as missing. */
class SilenceWatchTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final long SECOND = 1_000_000;

    private final ControllerState state = BareController.state(KIT);
    private final SilenceWatch silence =
            new SilenceWatch(state, Duration.ofSeconds(10), LoggerFactory.getLogger(SilenceWatchTest.class));

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @BeforeEach
    void twoProcessesHaveReported() {
        DeploymentConfig echo = SwellSettings.fromConfig(
                        ConfigFactory.parseString("swell.deployments.echo {}").withFallback(ConfigFactory.load()))
                .deployments()
                .get(0);
        state.autoscaler().deploy(ECHO, echo.autoscaling(), echo.maxOngoingRequests(), 0);
        state.autoscaler().load().admit(A, true, true);
        state.autoscaler().load().admit(B, true, true);
        state.autoscaler().load().record(Reported.first(A, 0, 1), SECOND);
        state.autoscaler().load().record(Reported.first(B, 0, 1), 3 * SECOND);
    }

    @Test
    void aProcessWithoutAReportForTooLongIsMissing() {
        silence.check(0, 11 * SECOND);
        assertThat(coverage(11 * SECOND).missing()).isZero();

        silence.check(0, 11 * SECOND + 1);
        assertThat(coverage(11 * SECOND + 1).missing()).isEqualTo(1);
    }

    @Test
    void theNextCheckIsDueWhenAProcessMayBecomeMissing() {
        assertThat(silence.dueMicros()).isEqualTo(11 * SECOND + 1);

        silence.check(0, silence.dueMicros());

        assertThat(coverage(11 * SECOND + 1).missing()).isEqualTo(1);
    }

    @Test
    void theControllerIsLaggingAfterItWasPausedForTooLong() {
        silence.check(10 * SECOND, 4 * SECOND);
        assertThat(coverage(4 * SECOND).controllerLagging()).isFalse();

        silence.check(10 * SECOND + 1, 4 * SECOND);
        assertThat(coverage(4 * SECOND).controllerLagging()).isTrue();
    }

    @Test
    void theControllerIsLaggingWhileMessagesWaitLongerThanAnInterval() {
        silence.waited(SECOND + 1, 4 * SECOND);
        assertThat(coverage(4 * SECOND).controllerLagging()).isTrue();

        silence.waited(SECOND, 4 * SECOND);
        assertThat(coverage(4 * SECOND).controllerLagging()).isFalse();
    }

    @Test
    void aLongerReportIntervalAllowsALongerSilence() {
        silence.waited(SECOND / 2, 3 * SECOND);
        silence.waited(SECOND / 2, 4 * SECOND);
        assertThat(state.pace().interval()).isEqualTo(Duration.ofSeconds(2));

        assertThat(silence.dueMicros()).isEqualTo(21 * SECOND + 1);
    }

    private Coverage coverage(long nowMicros) {
        return state.autoscaler().explain(ECHO, nowMicros).basis().coverage();
    }
}
