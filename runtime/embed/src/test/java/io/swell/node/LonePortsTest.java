package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LonePortsTest {

    private static final List<String> PORTS =
            List.of("akka.remote.artery.canonical.port", "swell.management.port", "swell.http.port");
    private static final String SERVER = "swell.deployments.shop { server = true, autoscaling.slo.wait = 1s }";

    @AutoClose
    private final ServerSocket firstCopy;

    private final int usual;
    private final Path state;

    LonePortsTest(@TempDir Path folder) throws IOException {
        firstCopy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        usual = firstCopy.getLocalPort();
        state = folder.resolve("state");
    }

    /** The chosen ports, with this test's port and folder in place of the real ones. */
    private List<Integer> ports(String settings) {
        Config config = NodeMain.withDefaults(
                ConfigFactory.parseString("swell { management.enabled = true, http.enabled = true }\n" + settings));
        for (String port : PORTS) {
            config = replace(config, port, usual);
        }
        Config chosen = LonePorts.choose(replace(config, "swell.cluster.state-folder", state.toString()));
        return PORTS.stream().map(chosen::getInt).toList();
    }

    private static Config replace(Config config, String key, Object value) {
        return config.withValue(
                key,
                ConfigValueFactory.fromAnyRef(value)
                        .withOrigin(config.getValue(key).origin()));
    }

    @Test
    void aSecondCopyGivesUpThePortsThatTheUserHasNotSet() {
        assertThat(ports("swell.deployments.pdf {}")).containsOnly(0);
        assertThat(ports("swell.http.port = 8000")).containsExactly(0, 0, usual);
    }

    @Test
    void aFirstCopyKeepsItsClusterPortUnlessItHasNothingToSave() throws IOException {
        firstCopy.close();
        assertThat(ports("swell.deployments.pdf {}")).containsOnly(usual);
        assertThat(ports(SERVER)).containsExactly(0, usual, usual);

        Files.createDirectory(state);
        assertThat(ports(SERVER)).containsOnly(usual);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "akka.remote.artery.canonical.port = 25520",
                "akka.cluster.seed-nodes = [\"akka://swell@127.0.0.1:1\"]",
                "swell.node-pools.web { provider = external, resources.cpu = 1, max-nodes = 2 }"
            })
    void aNodeThatOthersMayNeedKeepsItsPorts(String settings) {
        assertThat(ports(SERVER + "\n" + settings)).containsOnly(usual);
    }
}
