package io.swell.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdviseOnIdleTest {

    private static final String FILE = """
            swell.node-pools.general { resources { cpu = 4, memory = 8GiB }, max-nodes = 9 }
            swell.deployment-defaults {
              resources.memory = 3GiB
              autoscaling { min-replicas = 1, max-replicas = 4, look-back-period = 5s, downscale-delay = 20s }
            }
            swell.deployments { busy.autoscaling {}, rare.autoscaling {}, unused.autoscaling {} }
            """;

    @TempDir
    Path folder;

    @Test
    void namesTheIdleDeploymentsThatTogetherFreeANodeAndWhatTheirCallersWait() throws IOException {
        assertThat(advise(FILE).output())
                .containsPattern("would free up to 0.[67][0-9] nodes of the pool general")
                .containsPattern("\nunused +0 +100 % +0.38 +3 s +0.00 % +0.00 % +met")
                .containsPattern("\nrare +4 +[89][0-9] % +0.[23][0-9] +3 s +0.00 % +75.00 % +MISSED")
                .contains("waits about 60 s more", "swell.deployments.rare.autoscaling.min-replicas = 0")
                .doesNotContain("busy");
    }

    @Test
    void advisesNothingIfTheIdleReplicasFitBesideTheBusyOne() throws IOException {
        assertThat(advise(FILE.replace("3GiB", "1GiB")).output())
                .contains("would free no node of the pool general")
                .doesNotContain("swell.deployments");
    }

    @Test
    void leavesAMinimumAboveOneAlone() throws IOException {
        assertThat(advise(FILE.replace("min-replicas = 1", "min-replicas = 2")).output())
                .contains("no deployment on a pool keeps an idle replica");
    }

    @Test
    void needsAPool() throws IOException {
        assertThat(advise(FILE.substring(FILE.indexOf('\n'))).refusal()).contains("must have a pool");
    }

    private CommandRun advise(String configuration) throws IOException {
        return CommandRun.of(
                "advise --cold-start 3s",
                "--config",
                Files.writeString(folder.resolve("swell.conf"), configuration),
                "--replay",
                "busy=" + every(1, "busy"),
                "--replay",
                "rare=" + every(300, "rare"));
    }

    /** For twenty minutes. */
    private Path every(int seconds, String name) throws IOException {
        return Files.writeString(
                folder.resolve(name + ".csv"),
                IntStream.range(0, 1_200 / seconds)
                        .mapToObj(i -> i * seconds + ",1\n")
                        .collect(Collectors.joining("", "arrival_s,service_s\n", "")));
    }
}
