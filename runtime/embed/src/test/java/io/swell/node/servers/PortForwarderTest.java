package io.swell.node.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PortForwarderTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final InetSocketAddress shared = new InetSocketAddress(LOOPBACK, FreePorts.one());

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T open(T closeable) {
        opened.add(closeable);
        return closeable;
    }

    /** Greets each connection with a letter, and then echoes until the client has finished. */
    private int server(char letter) throws IOException {
        ServerSocket server = open(new ServerSocket(0, 50, LOOPBACK));
        NEW_THREAD.execute(() -> serve(server, letter));
        return server.getLocalPort();
    }

    private static void serve(ServerSocket server, char letter) {
        try (Socket client = server.accept()) {
            NEW_THREAD.execute(() -> serve(server, letter));
            client.getOutputStream().write(letter);
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            // the test has ended
        }
    }

    private String connect(int connections) throws IOException {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < connections; i++) {
            letters.append((char) open(new Socket(LOOPBACK, shared.getPort()))
                    .getInputStream()
                    .read());
        }
        return letters.toString();
    }

    @Test
    void aConnectionGoesToTheReadyPortThatHasTheFewest() throws IOException {
        int own = server('a');
        int other = server('b');
        PortForwarder forwarder = open(new PortForwarder(shared, own));
        assertThat(connect(3)).isEqualTo("aaa");

        forwarder.forwardTo(List.of(own, other));
        assertThat(connect(3)).isEqualTo("bbb");

        forwarder.forwardTo(List.of(other));
        assertThat(connect(2)).isEqualTo("bb");
    }

    @Test
    void aProcessThatHasDiedIsPassedOver() throws IOException {
        open(new PortForwarder(shared, server('a'))).forwardTo(List.of(FreePorts.one()));

        assertThat(connect(2)).isEqualTo("aa");
    }

    @Test
    void bytesPassBothWaysAlsoAfterTheClientHasFinished() throws IOException {
        open(new PortForwarder(shared, server('a')));
        byte[] sent = new byte[4 << 20];
        new Random(1).nextBytes(sent);
        Socket client = open(new Socket(LOOPBACK, shared.getPort()));

        CompletableFuture<Void> written = CompletableFuture.runAsync(
                () -> {
                    try {
                        client.getOutputStream().write(sent);
                        client.shutdownOutput();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                NEW_THREAD);

        assertThat(client.getInputStream().read()).isEqualTo('a');
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(sent);
        written.join();
    }

    @Test
    void aPortThatIsTakenIsNamed() throws IOException {
        int taken = server('a');

        assertThatThrownBy(() -> new PortForwarder(new InetSocketAddress(LOOPBACK, taken), 1))
                .hasMessageContaining("cannot listen on port " + taken);
    }
}
