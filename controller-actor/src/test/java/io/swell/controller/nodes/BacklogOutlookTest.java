package io.swell.controller.nodes;

import static io.swell.controller.nodes.BacklogOutlook.NO_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four replicas with five slots each, a target of two requests for each, and nodes that take a minute. */
class BacklogOutlookTest {

    private static final int REPLICAS = 4;
    private static final int SLOTS = 20;

    private final BacklogOutlook outlook = new BacklogOutlook();
    private double serviceSeconds = 1;
    private double ongoing;
    private double arrivals;
    private double completions;
    private long now;

    private void play(int seconds, double perSecond) {
        for (int i = 0; i < 10 * seconds; i++) {
            double ended = Math.min(ongoing, SLOTS) / serviceSeconds / 10;
            arrivals += perSecond / 10;
            completions += ended;
            ongoing += perSecond / 10 - ended;
            now += Times.SECOND / 10;
            if (now % Times.SECOND == 0) {
                int running = (int) Math.round(Math.min(ongoing, SLOTS));
                outlook.observe(new BacklogOutlook.Sample(
                        now,
                        (int) Math.round(ongoing) - running,
                        running,
                        Math.round(arrivals),
                        Math.round(completions)));
            }
        }
    }

    private void burst(int requests) {
        arrivals += requests;
        ongoing += requests;
    }

    private int most(String autoscaling) {
        DeploymentConfig config = SwellSettings.fromConfig(
                        ConfigFactory.parseString("swell.deployments.web.autoscaling {" + autoscaling + "}")
                                .withFallback(ConfigFactory.defaultReference()))
                .deployments()
                .get(0);
        return outlook.mostReplicas(config, config.maxOngoingRequests(), REPLICAS, Times.MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 2", "1, 19", "0.2, 90", "30, 0.5"})
    void limitsNothingWhileNoRequestWaits(double service, double perSecond) {
        serviceSeconds = service;
        for (int i = 0; i < 10; i++) {
            play(20, perSecond);
            assertThat(most("")).isEqualTo(NO_LIMIT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "policy = ongoing-requests",
        "policy = panic-window",
        "policy = target-tracking",
        "backlog.drain-within = 10s"
    })
    void buysNothingForABurstThatIsGoneBeforeTheNodeComes(String policy) {
        play(60, 4);
        burst(400);
        for (int second = 0; second < 45; second++) {
            play(1, 4);
            assertThat(most(policy)).as("after %d s", second).isLessThanOrEqualTo(REPLICAS);
        }
    }

    @Test
    void buysNothingForTheVeryFirstBurst() {
        burst(400);
        for (int second = 0; second < 45; second++) {
            play(1, 0);
            assertThat(most("")).as("after %d s", second).isLessThanOrEqualTo(REPLICAS);
        }
    }

    @Test
    void buysForABurstThatOutlastsTheStartOfANode() {
        play(60, 4);
        burst(6_000);
        play(3, 4);

        assertThat(most(""))
                .as("20 slots do 1,800 in 90 s, 4 of them for the arrivals; the others take 145 more slots for 30 s")
                .isBetween(32, 33);
        assertThat(most("backlog.drain-within = 1m")).isEqualTo(NO_LIMIT);
    }

    @Test
    void buysForTheRateAfterAStepAndNotForItsBacklog() {
        play(60, 2);
        play(4, 24);
        for (int second = 0; second < 60; second++) {
            play(1, 24);
            assertThat(most("")).as("after %d s", second).isBetween(12, 13);
        }
    }

    @Test
    void followsThePolicyForCallersThatWaitForTheirAnswers() {
        burst(100);
        play(17, SLOTS);

        assertThat(most("")).isEqualTo(NO_LIMIT);
    }

    @Test
    void followsThePolicyWhileNoJobHasEnded() {
        serviceSeconds = 10_000;
        burst(100);
        play(10, 0);

        assertThat(most("")).isEqualTo(NO_LIMIT);
    }

    @Test
    void leavesPoliciesAloneThatDoNotCountWaitingRequestsAsLoad() {
        play(60, 4);
        burst(400);
        play(3, 4);

        assertThat(most("slo.wait = 1s")).isEqualTo(NO_LIMIT);
        assertThat(most("policy = com.acme.ByMetric")).isEqualTo(NO_LIMIT);
    }
}
