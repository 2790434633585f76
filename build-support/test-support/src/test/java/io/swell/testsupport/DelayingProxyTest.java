package io.swell.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelayingProxyTest {

    @Test
    void delaysBothDirectionsAndPassesOnTheirEnds() throws IOException {
        InetAddress host = InetAddress.getAllByName("127.0.0.1")[0];
        try (ServerSocket server = new ServerSocket(0, 0, host);
                DelayingProxy proxy = new DelayingProxy(server.getLocalPort(), Duration.ofMillis(100));
                Socket near = new Socket(host, proxy.port());
                Socket far = server.accept()) {
            near.setSoTimeout(60_000);
            far.setSoTimeout(60_000);
            long start = System.nanoTime();

            near.getOutputStream().write(new byte[] {1, 2, 3});
            near.shutdownOutput();
            far.getOutputStream().write(far.getInputStream().readAllBytes());
            far.shutdownOutput();
            byte[] echo = near.getInputStream().readAllBytes();
            Duration trip = Duration.ofNanos(System.nanoTime() - start);

            assertThat(echo).containsExactly(1, 2, 3);
            assertThat(trip).isGreaterThanOrEqualTo(Duration.ofMillis(200));
        }
    }
}
