package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.swell.cli.demo.DemoWorkload.DeploymentLoad;
import io.swell.node.demo.DemoActor;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemoWorkloadTest {

    private static final Config CONFIG =
            ConfigFactory.parseResources("demo.conf").getConfig("swell.deployments");

    /** Real clusters start, report and decide later than the sketch. */
    private static final double MARGIN_SECONDS = 1;

    private static ScalingSketch.Limits limits(DeploymentLoad load) {
        Config config = CONFIG.getConfig(load.deployment().name()).getConfig("autoscaling");
        return new ScalingSketch.Limits(
                load.deployment(),
                config.getInt("min-replicas"),
                config.getInt("max-replicas"),
                config.getDouble("target-ongoing-requests"),
                seconds(config, "look-back-period"),
                seconds(config, "upscale-delay"),
                seconds(config, "downscale-delay"),
                seconds(
                        config,
                        config.hasPath("downscale-to-zero-delay") ? "downscale-to-zero-delay" : "downscale-delay"));
    }

    private static double seconds(Config config, String key) {
        return config.getDuration(key).toMillis() / 1000.0 + (key.endsWith("delay") ? MARGIN_SECONDS : 0);
    }

    @ParameterizedTest(name = "in {0} s")
    @ValueSource(ints = {30, 60, 120, 300})
    void everyDeploymentWithDelaysScalesUpAndDownWithAnySeed(int seconds) {
        for (long seed = 1; seed <= 50; seed++) {
            for (DeploymentLoad load :
                    DemoWorkload.builtIn(seconds, seed).loads().subList(1, 3)) {
                ScalingSketch sketch = new ScalingSketch(load.schedule(), seconds, limits(load));
                String what = load.deployment() + " in " + seconds + " s of seed " + seed + ": " + sketch.targets();
                assertThat(sketch.scaleUps()).as(what).isPositive();
                assertThat(sketch.scaleDowns()).as(what).isPositive();
            }
        }
    }

    @ParameterizedTest(name = "in {0} s")
    @ValueSource(ints = {30, 60, 120, 300})
    void theDeploymentReportsScalesToZeroAndBackWithAnySeed(int seconds) {
        for (long seed = 1; seed <= 50; seed++) {
            DeploymentLoad reports = DemoWorkload.builtIn(seconds, seed).loads().get(2);
            ScalingSketch sketch = new ScalingSketch(reports.schedule(), seconds, limits(reports));
            assertThat(sketch.scaledToZeroAndBack())
                    .as("seed %d: %s", seed, sketch.targets())
                    .isTrue();
        }
    }

    @Test
    void theConfigurationHasExactlyTheDeploymentsWithLoad() {
        assertThat(DemoWorkload.builtIn(60, 1).loads())
                .extracting(load -> load.deployment().name())
                .containsExactly("thumbnails", "checkout", "reports")
                .allSatisfy(name -> assertThat(CONFIG.hasPath(name)).isTrue());
        assertThat(CONFIG.root()).hasSize(3);
    }

    @Test
    void oneDeploymentIsAPlainActorWithTheSettingsOfTheReadme() throws IOException {
        String block = Files.readString(Path.of("../../README.md"))
                .split("```hocon\n", -1)[1]
                .split("```", -1)[0];
        ConfigObject readme = ConfigFactory.parseString(block).getObject("swell.deployments");

        assertThat(CONFIG.getString("thumbnails.handler")).isEqualTo(DemoActor.class.getName());
        assertThat(CONFIG.getString("thumbnails.max-ongoing-requests"))
                .as("handles call it, which have no window")
                .isEqualTo("auto");
        assertThat(readme.values())
                .containsExactly(
                        CONFIG.getObject("thumbnails").withoutKey("handler").withoutKey("max-ongoing-requests"));
    }

    @Test
    void allReplicasFitOnlyWithTheNodesOfThePool() {
        Config all = ConfigFactory.parseResources("demo.conf").getConfig("swell");
        double cpu = CONFIG.root().keySet().stream()
                .map(name -> CONFIG.getConfig(name).withFallback(all.getConfig("deployment-defaults")))
                .mapToDouble(each -> each.getInt("autoscaling.max-replicas") * each.getDouble("resources.cpu"))
                .sum();

        double first = 3 * all.getDouble("replica-host.resources.cpu");
        double added = all.getInt("node-pools.extra.max-nodes") * all.getDouble("node-pools.extra.resources.cpu");
        assertThat(cpu).isGreaterThan(first).isLessThanOrEqualTo(first + added);
    }

    @Test
    void theSeedDeterminesAllRequests() {
        assertThat(fingerprint(7)).isEqualTo(fingerprint(7)).isNotEqualTo(fingerprint(8));
    }

    private static List<Double> fingerprint(long seed) {
        return DemoWorkload.builtIn(60, seed).loads().stream()
                .flatMap(load -> IntStream.range(0, load.schedule().size())
                        .mapToObj(i -> load.schedule().arrival(i) * 1_000_000
                                + load.schedule().service(i)))
                .toList();
    }

    @Test
    void theDrawnLoadMatchesItsShape() {
        var sample = new DemoWorkload.Sample("x", LoadShape.wave(1, 5, 1), 5, 0.05, 0.15);

        Trace schedule = sample.draw(2_000, new java.util.SplittableRandom(1));

        assertThat(schedule.work() / 2_000).as("mean ongoing").isCloseTo(3, within(0.1));
    }

    @Test
    void serviceTimesAreBetween50And400Milliseconds() {
        for (DeploymentLoad load : DemoWorkload.builtIn(60, 1).loads()) {
            for (int i = 0; i < load.schedule().size(); i++) {
                assertThat(load.schedule().service(i)).isBetween(0.05, 0.4);
                assertThat(load.schedule().arrival(i)).isBetween(0.0, 60.0);
            }
        }
    }

    /** The first process reads the trace, which may be a pipe, and writes it to a file for the others. */
    @Test
    void allProcessesReplayTheSameRequests(@TempDir Path folder) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "second,requests\n7,200\n9,300\n");
        Trace first = replay(trace, 3);
        Path table = folder.resolve("members.csv");

        new DeploymentLoad(new DeploymentId("replay"), first).write(table);

        Trace other = replay(table, 1);
        assertThat(other.size()).isEqualTo(500);
        for (int i = 0; i < other.size(); i++) {
            assertThat(other.service(i)).isCloseTo(first.service(i), within(1e-6));
            assertThat(other.arrival(i)).isCloseTo(first.arrival(i), within(1e-6));
        }
    }

    private static Trace replay(Path trace, double speed) {
        return DemoWorkload.replay(trace, Map.of(), speed, 60, 1, warning -> {})
                .loads()
                .get(0)
                .schedule();
    }

    @Test
    void replaysATraceOnOneDeploymentThatIsConfigured(@TempDir Path folder) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "arrival_s,took\n0,1000\n10,2000\n300,1\n");
        List<String> said = new ArrayList<>();

        DemoWorkload workload = DemoWorkload.replay(trace, Map.of("service_ms", "took"), 5, 60, 1, said::add);

        assertThat(said).containsExactly(trace + ": 3 requests in 300 s; one request a line");
        assertThat(workload.loads().get(0).schedule().size())
                .as("requests within the time that is replayed")
                .isEqualTo(2);
        assertThat(workload.loads().get(0).schedule().service(1)).isEqualTo(0.4);
        assertThat(workload.loads().get(0).schedule().arrival(1)).isEqualTo(2.0);
        Config config = ConfigFactory.parseResources(workload.configuration());
        assertThat(config.getConfig("swell.deployments").root().keySet())
                .containsExactly(workload.loads().get(0).deployment().name());
    }
}
