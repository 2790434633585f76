package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.DecisionDryRun;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.TargetChange;
import io.swell.simulator.Trace;
import io.swell.simulator.Traces;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Swell's own decisions in virtual time. */
class SwellPolicyTest {

    private static SwellPolicy policy(double phase, String... autoscaling) {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                        "swell.deployments.it { autoscaling {" + String.join("\n", autoscaling) + "} }")
                .withFallback(ConfigFactory.defaultReference()));
        return new SwellPolicy(
                "it", settings.deployments().get(0), settings.controller(), settings.metricsPusher(), phase);
    }

    private static Conditions conditions(SwellPolicy policy, int warm) {
        return new Conditions(
                5,
                Duration.ofSeconds(10),
                Duration.ofMillis(500),
                policy.deployment().autoscaling().minReplicas(),
                policy.deployment().autoscaling().maxReplicas(),
                warm);
    }

    /**
     * 19 ongoing requests need 10 replicas at 2 each. The delay begins with the first report that shows them and takes
     * 30 s.
     */
    @Test
    void scalesToTheNeededNumberAfterTheDelay() {
        SwellPolicy policy = policy(0.25);

        Outcome outcome = policy.play(Traces.even(19, 19 * 120, 1), conditions(policy, 4));

        assertThat(outcome.events()).hasSize(1);
        TargetChange event = outcome.events().get(0);
        assertThat(event.from()).isEqualTo(4);
        assertThat(event.to()).isEqualTo(10);
        assertThat(event.at()).isBetween(30.0, 32.0);
    }

    /** The window opens at 08:00 in Berlin, 07:00 UTC, a minute after the start. */
    @ParameterizedTest
    @CsvSource({"2024-01-31T06:59:00Z, 1", "2024-02-04T06:59:00Z, 0"})
    void schedulesFollowTheDateOfTheTrace(Instant start, int changes) {
        SwellPolicy policy = policy(
                0,
                "schedule.office { cron = \"0 8 * * MON-FRI\", duration = 10h, zone = Europe/Berlin, min-replicas = 4 }");
        Trace trace = Traces.even(1, 120, 1).startingAt(start.toEpochMilli());

        List<TargetChange> events = policy.play(trace, conditions(policy, 1)).events();

        assertThat(events).hasSize(changes).allMatch(event -> event.to() == 4 && event.at() >= 60 && event.at() < 61);
    }

    /**
     * Six requests for a minute, then one. The dry run gets the same load second by second and must decide the same.
     */
    @Test
    void decidesLikeTheDryRun() {
        SwellPolicy policy = policy(0, "upscale-delay = 5s", "downscale-delay = 20s", "look-back-period = 10s");
        double[] arrivals = {0, 0, 0, 0, 0, 0, 60};
        double[] services = {60, 60, 60, 60, 60, 60, 60};

        List<TargetChange> events =
                policy.play(Trace.of(arrivals, services), conditions(policy, 2)).events();

        DecisionDryRun dryRun = new DecisionDryRun(policy.deployment());
        List<TargetChange> dry = new ArrayList<>();
        int target = 2;
        for (int second = 0; second < 120; second++) {
            int before = target;
            target = dryRun.decide(new DecisionDryRun.Step(
                            second,
                            OptionalDouble.empty(),
                            OptionalDouble.of(second < 60 ? 6 : 1),
                            0,
                            OptionalInt.empty(),
                            second == 0 ? OptionalInt.of(before) : OptionalInt.empty()))
                    .target();
            if (target != before) {
                dry.add(new TargetChange(second, before, target));
            }
        }
        assertThat(events)
                .extracting(TargetChange::to)
                .isEqualTo(dry.stream().map(TargetChange::to).toList());
        for (int i = 0; i < dry.size(); i++) {
            assertThat(events.get(i).at()).isCloseTo(dry.get(i).at(), within(1.0));
        }
    }

    @Test
    void startsAReplicaAtOnceForTheFirstRequest() {
        SwellPolicy policy = policy(0.9, "min-replicas = 0");
        Trace load = Trace.of(new double[] {5.3, 5.4, 100}, new double[] {1, 1, 1});

        Outcome outcome = policy.play(load, conditions(policy, 0));

        assertThat(outcome.events().get(0)).isEqualTo(new TargetChange(5.3, 0, 1));
        assertThat(outcome.waitMax()).isCloseTo(10, within(1e-6));
    }

    @Test
    void returnsToZeroInTwoSteps() {
        SwellPolicy policy =
                policy(0, "min-replicas = 0", "look-back-period = 10s", "upscale-delay = 0s", "downscale-delay = 60s");
        Trace load = Trace.of(new double[] {1, 1, 1, 1, 1, 1, 400}, new double[] {30, 30, 30, 30, 30, 30, 1});

        Outcome outcome = policy.play(load, conditions(policy, 0));

        List<TargetChange> events = outcome.events();
        assertThat(events).extracting(TargetChange::to).containsExactly(1, 3, 1, 0, 1);
        assertThat(events.get(3).at() - events.get(2).at()).isBetween(59.0, 62.0);
    }

    /** @param within seconds that the policy's windows and delays take after the last request, by default */
    @ParameterizedTest
    @CsvSource({
        "ongoing-requests, 630",
        "panic-window, 660",
        "target-tracking, 930",
        "adaptive, 600",
    })
    void removesTheLastReplicaHoweverLongItsOnlyRequestTook(String name, double within) {
        SwellPolicy policy = policy(0.3, "min-replicas = 0", "policy = " + name, "slo.wait = 1s");
        for (double service :
                new double[] {0.2, 1, 5, 10, 14.9, 15, 29, 30, 31, 33, 45, 59, 60, 61, 90, 300, 900, 7200}) {
            Trace load = Trace.of(new double[] {100, service + 3_600}, new double[] {service, 1});

            List<TargetChange> events = policy.play(load, conditions(policy, 0)).events();

            double ended = events.get(0).at() + 10 + service;
            assertThat(events).as("%s s", service).extracting(TargetChange::to).startsWith(1, 0, 1);
            assertThat(events.get(1).at() - ended).as("%s s", service).isBetween(0.0, within + 20);
        }
    }

    /**
     * A load that doubles between two reports is reported at once. Here reports are a minute apart, so that the next
     * ordinary one would be too late.
     */
    @Test
    void reportsAJumpInLoadAtOnce() {
        SwellSettings slow = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell { metrics-pusher.interval = 60s, controller.report-expiry = 120s,"
                                + " deployments.it.autoscaling { look-back-period = 120s, upscale-delay = 0s } }")
                        .withFallback(ConfigFactory.defaultReference()));
        SwellPolicy policy =
                new SwellPolicy("it", slow.deployments().get(0), slow.controller(), slow.metricsPusher(), 0);
        double[] arrivals = new double[60];
        Arrays.fill(arrivals, 10);
        double[] services = new double[60];
        Arrays.fill(services, 5);

        Outcome outcome = policy.play(Trace.of(arrivals, services), conditions(policy, 1));

        assertThat(outcome.events()).isNotEmpty();
        assertThat(outcome.events().get(0).at()).isLessThan(20);
    }

    @Test
    void theSamePhaseGivesTheSameOutcomeAndAnotherASimilarOne() {
        Trace load = Traces.poisson(20, 20_000, 1, new SplittableRandom(3));
        SwellPolicy policy = policy(0.1);

        Outcome outcome = policy.play(load, conditions(policy, 8));

        assertThat(policy.play(load, conditions(policy, 8))).isEqualTo(outcome);
        assertThat(policy(0.6).play(load, conditions(policy, 8)).replicaSeconds())
                .isCloseTo(outcome.replicaSeconds(), within(0.02 * outcome.replicaSeconds()));
    }

    @Test
    void tellsAWitnessTheReasonForANewTarget() {
        SwellPolicy policy = policy(0.25);
        List<String> told = new ArrayList<>();

        Outcome outcome = policy.play(Traces.even(19, 19 * 120, 1), conditions(policy, 4), new Witness() {
            @Override
            public void decided(double now, int from, int to, Supplier<String> reason) {
                told.add("%.0f: %s".formatted(now, reason.get()));
            }
        });

        TargetChange event = outcome.events().get(0);
        assertThat(told)
                .singleElement()
                .asString()
                .startsWith("%.0f: scaled 4 → 10: ".formatted(event.at()))
                .contains("need 10 replicas at 2 each");
    }
}
