package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Simulation;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quiet service has one sudden burst that needs six CPUs. */
class MissedGoalTest {

    private record Result(double late, String breach) {}

    @ParameterizedTest(name = "calls of {0} s that compute for {1} s")
    @CsvSource({"0.4, 0.4", "0.5, 0.1"})
    void theSettingsThatItNamesMeetTheGoal(double takes, double computes) {
        SplittableRandom random = new SplittableRandom(1);
        Trace.Builder calls = new Trace.Builder();
        for (double at = 0;
                at < 3_900;
                at += random.nextExponential() * computes / (at > 3_000 && at < 3_060 ? 6 : 0.1)) {
            calls.add(at, takes * (0.5 + random.nextDouble()));
        }
        Trace trace = calls.build().computing(computes);

        Result missed = play(trace, "");
        assertThat(missed.breach())
                .matches(
                        "misses its goal: .*; its peaks need min-replicas = ([7-9]|1[0-5]) and share-when-quiet = false");

        Result cured = play(trace, missed.breach().replaceFirst(".* need ", "").replace(" and", ","));
        assertThat(cured.late()).isLessThan(0.01);
        assertThat(cured.breach()).isEmpty();

        assertThat(play(trace, "max-replicas = 3").breach()).contains("its peaks need max-replicas = ");
    }

    private static Result play(Trace trace, String keys) {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                        "swell.deployments.pdf { max-ongoing-requests = auto, autoscaling { max-replicas = 50, slo.wait = 500ms\n"
                                + keys + "} }")
                .withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig pdf = settings.deployments().get(0);
        SwellPolicy policy = new SwellPolicy("swell", pdf, settings.controller(), settings.metricsPusher(), 0.3);
        Conditions conditions = Conditions.of(pdf, settings, trace, Duration.ofSeconds(20), Duration.ofMillis(500))
                .withWarmReplicas(pdf.autoscaling().minReplicas());
        List<SwellScaler> scaler = new ArrayList<>();
        Outcome outcome = Simulation.run(
                "swell",
                trace,
                conditions,
                pool -> {
                    scaler.add(new SwellScaler(policy, trace, conditions, pool, Witness.NOBODY));
                    return scaler.get(0);
                },
                Witness.NOBODY);
        return new Result(outcome.violationRate(), scaler.get(0).breach());
    }
}
