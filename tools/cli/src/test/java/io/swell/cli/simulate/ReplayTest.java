package io.swell.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.cli.CommandRun;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.simulator.replay.Comparison;
import io.swell.simulator.replay.Estimate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayTest {

    private static final Duration COLD_START = Duration.ofSeconds(10);
    private static final Duration LATE_AFTER = Duration.ofMillis(500);

    @TempDir
    private Path folder;

    @Test
    void agreesWithSimulateForBothConfigurations() throws Exception {
        Path load = Files.writeString(
                folder.resolve("t.csv"),
                "arrival_s,service_s\n"
                        + IntStream.range(0, 6000)
                                .mapToObj(i -> i / (i < 3000 ? 10.0 : 25.0) + (i < 3000 ? 0 : 180) + ",1")
                                .collect(Collectors.joining("\n")));
        Path present = config("present.conf", "upscale-delay = 30s, downscale-delay = 10m");
        Path proposed = config("proposed.conf", "upscale-delay = 1s, downscale-delay = 30s");
        Replay replay = new Replay(
                List.of(load),
                Optional.empty(),
                Map.of(),
                COLD_START,
                ConfigurationFile.read(proposed).settings(),
                warning -> {});

        Comparison played = replay.of(deployment(present)).compare(deployment(proposed), "");

        for (Path file : List.of(present, proposed)) {
            Estimate estimate = file.equals(present) ? played.configured() : played.changed();
            JsonNode simulated = simulate(file, load);
            assertThat(estimate.replicaSeconds())
                    .isCloseTo(simulated.path("replicaSeconds").asDouble(), withinPercentage(2));
            assertThat(estimate.late())
                    .isCloseTo(simulated.path("violationRate").asDouble(), within(0.005));
        }
        assertThat(played.ranReplicaSeconds()).isNull();
    }

    private Path config(String name, String autoscaling) throws Exception {
        return Files.writeString(
                folder.resolve(name), "checkout { autoscaling { max-replicas = 300, " + autoscaling + " } }");
    }

    private static DeploymentConfig deployment(Path file) {
        return ConfigurationFile.read(file).settings().deployments().get(0);
    }

    private JsonNode simulate(Path config, Path load) throws Exception {
        Path json = folder.resolve("out.json");
        String times = " --cold-start " + COLD_START.toMillis() + "ms --slo " + LATE_AFTER.toMillis() + "ms";
        CommandRun.of("simulate --deployment checkout" + times, "--config", config, "--trace", load, "--json", json)
                .output();
        return new ObjectMapper().readTree(json.toFile()).get(0);
    }

    @Test
    void advisesAHigherMaximumIfNothingElseKeepsThePromise() throws Exception {
        Path load = Files.writeString(
                folder.resolve("t.csv"),
                IntStream.range(0, 900)
                        .mapToObj(i -> i / 7.0 + ",1")
                        .collect(Collectors.joining("\n", "arrival_s,service_s\n", "")));

        String output = CommandRun.of(
                        "advise checkout", "--config", config("one.conf", "max-replicas = 1"), "--replay", load)
                .output();

        assertThat(output)
                .contains("Unchecked: ")
                .endsWith("swell.deployments.checkout.autoscaling.max-replicas = 2\n");
    }
}
