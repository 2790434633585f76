package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterSettingsTest {

    @Test
    void defaults() {
        assertThat(read(""))
                .isEqualTo(new ClusterSettings(
                        5, false, false, Optional.of(Path.of("swell-state")), removal(7, 90, 20), "controller"));
    }

    @Test
    void everyKeyIsMapped() {
        assertThat(read(
                        "swell.cluster { size = 12, join-itself = true, private-network = true, state-folder = /var/lib/swell }\n"
                                + "swell.cluster.remove-after { dead = 8s, silent = 5m, silent-controller = 30s }"))
                .isEqualTo(new ClusterSettings(
                        12, true, true, Optional.of(Path.of("/var/lib/swell")), removal(8, 300, 30), "controller"));
        assertThat(read("swell.cluster.state-folder = null").stateFolder()).isEmpty();
    }

    @Test
    void eachNodeWithAFixedPortHasItsOwnStateFile() {
        ClusterSettings settings =
                new ClusterSettings(3, false, false, Optional.of(Path.of("kept")), removal(1, 1, 1), "controller");

        assertThat(settings.stateFile(25520)).contains(Path.of("kept/node-25520.state"));
        assertThat(settings.stateFile(0)).isEmpty();
        assertThat(new ClusterSettings(3, false, false, Optional.empty(), removal(1, 1, 1), "controller")
                        .stateFile(25520))
                .isEmpty();
    }

    @ParameterizedTest(name = "{0} = {1} breaks: {2}")
    @CsvSource({
        "size, 0, must be from 1 to 1000",
        "size, 1001, must be from 1 to 1000",
        "size, many, must be a whole number",
        "remove-after.silent, 0, must be at least 1ms",
        "join-itself, maybe, must be true or false",
        "exit-jvm, maybe, must be true or false",
        "state-folder, [], must be the path of a file",
    })
    void refuses(String key, String value, String rule) {
        String problem = "swell.cluster." + key + " " + rule + ", was: " + value;
        assertThat(Reading.problems("swell.cluster." + key + " = " + value)).containsExactly(problem);
        assertThatThrownBy(() -> read("swell.cluster." + key + " = " + value)).hasMessageContaining(problem);
    }

    private static ClusterSettings.Removal removal(int dead, int silent, int silentController) {
        return new ClusterSettings.Removal(
                Duration.ofSeconds(dead), Duration.ofSeconds(silent), Duration.ofSeconds(silentController));
    }

    private static ClusterSettings read(String hocon) {
        return ClusterSettings.fromConfig(
                ConfigFactory.parseString(hocon).withFallback(ConfigFactory.defaultReference()));
    }
}
