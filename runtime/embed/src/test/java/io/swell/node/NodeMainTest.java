package io.swell.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.input.BadInput;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class NodeMainTest {

    @Test
    void saysInOneLineThatThePortIsTaken() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = "akka.remote.artery.canonical.port = " + other.getLocalPort();

            assertThatThrownBy(() -> NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString(port))))
                    .isInstanceOf(BadInput.class)
                    .hasMessage("cannot listen at 127.0.0.1:" + other.getLocalPort()
                            + ": end the process that has this port, or set"
                            + " akka.remote.artery.canonical.port to another one (0 takes any free port)");
        }
    }
}
