package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For five minutes, 60 messages of 200 ms arrive each second. That is work for twelve lanes. */
class ReplayedActorsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # kind,      lanes, seconds, max-ongoing-requests, overloaded
            LONG_TURNS,  1,     0.2,     auto,                 true
            LONG_TURNS,  1,     0.2,     50,                   true
            ONE_SO_FAR,  0,     0.0001,  auto,                 true
            INNER_QUEUE, 4,     0.05,    auto,                 false
            INNER_QUEUE, 4,     0.05,    1,                    true
            MANY,        0,     0.0001,  auto,                 false
            """)
    void eightReplicasSufficeOnlyIfEachWorksOnSeveralMessages(
            ActorUse.Kind kind, int lanes, double seconds, String slots, boolean isOverloaded) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                swell.deployments.words { max-ongoing-requests = %s, autoscaling { max-replicas = 8, slo.wait = 500ms } }
                swell.node-pools.general { resources.cpu = 8, max-nodes = 2 }
                """.formatted(slots)).withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig words = settings.deployments().get(0);
        Trace.Builder messages = new Trace.Builder();
        for (int i = 0; i < 60 * 300; i++) {
            messages.add(i / 60.0, 0.2);
        }
        Trace trace = messages.build().servedBy(new ActorUse(kind, lanes, seconds, true, lanes));
        Conditions conditions = Conditions.of(words, settings, trace, Duration.ofSeconds(1), Duration.ofMillis(500))
                .withWarmReplicas(1);

        Outcome alone = new SwellPolicy("swell", words, settings.controller(), settings.metricsPusher(), 0.3)
                .play(trace, conditions, Witness.NOBODY);
        Outcome onNodes = ClusterSimulation.run(
                        settings, List.of(new ClusterSimulation.Load(words, trace, conditions)), 0.3, share -> {})
                .deployments()
                .get(0);

        assertThat(List.of(alone, onNodes)).allSatisfy(outcome -> {
            assertThat(outcome.violationRate()).isBetween(isOverloaded ? 0.9 : 0, isOverloaded ? 1 : 0.1);
            assertThat(outcome.peakReplicas()).isBetween(isOverloaded ? 8 : 1, kind == ActorUse.Kind.MANY ? 2 : 8);
            assertThat(outcome.timedOut()).isZero();
        });
    }
}
