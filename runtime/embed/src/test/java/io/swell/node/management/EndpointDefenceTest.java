package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that the endpoint refuses, and slow clients that it does not wait for. */
class EndpointDefenceTest {

    private static ManagedNode node;

    @BeforeAll
    static void start() {
        // By default the connection ends 100 ms after a malformed body, before a JVM that has just started can answer.
        node = ManagedNode.start("akka.http.server.stream-cancellation-delay = 10s");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void refusesOrdersFromPagesOfOtherSites() throws Exception {
        Answer answer = node.send(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/resume"))
                .header("Origin", "http://evil.example")
                .POST(BodyPublishers.noBody()));

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.error())
                .isEqualTo("Origin must be this endpoint: other sites may not use it, was: http://evil.example");
    }

    @Test
    void acceptsOrdersFromItsOwnPage() throws Exception {
        String origin = node.url().toString();
        Answer answer = node.send(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/resume"))
                .header("Origin", origin)
                .POST(BodyPublishers.noBody()));

        assertThat(answer.error()).isEqualTo("no deployment has the name echo");
    }

    @Test
    void acceptsOrdersFromItsOwnPageBehindAProxyThatChangesTheHost() throws Exception {
        Answer answer = node.send(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/scale"))
                .header("Origin", "https://swell.example")
                .header("X-Swell-Page", "1")
                .POST(BodyPublishers.noBody()));

        assertThat(answer.error()).startsWith("replicas is missing");
    }

    /** This node has no page, so a request that passes ends with 404. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"/page/what-if.js, 404", "/page/overview, 403", "/deployments, 403"})
    void onlyScriptsOfThePageMayBeReadWithAnotherOrigin(String path, int status) throws Exception {
        Answer answer =
                node.send(HttpRequest.newBuilder(node.url().resolve(path)).header("Origin", "https://swell.example"));

        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void refusesThePreflightThatOtherSitesNeedForTheHeaderOfThePage() throws Exception {
        Answer answer = node.send(HttpRequest.newBuilder(node.url().resolve("/deployments/echo/call"))
                .header("Origin", "http://evil.example")
                .header("Access-Control-Request-Method", "POST")
                .header("Access-Control-Request-Headers", "x-swell-page")
                .method("OPTIONS", BodyPublishers.noBody()));

        assertThat(answer.status()).isEqualTo(403);
    }

    @Test
    void refusesForeignHostNamesAgainstDnsRebinding() throws Exception {
        String answer = talk("GET /deployments HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n");

        assertThat(answer).startsWith("HTTP/1.1 403 ");
        assertThat(answer).contains("Host must be a name of this machine only, such as 127.0.0.1, was: evil.example");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"localhost", "127.0.0.1:80", "[::1]:8080"})
    void acceptsEveryLocalHostName(String host) throws Exception {
        assertThat(talk("GET /deployments HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ");
    }

    @Test
    void responsesDoNotNameTheServerSoftware() throws Exception {
        assertThat(talk("GET /nothing HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .doesNotContainIgnoringCase("akka");
    }

    @Test
    void refusesALargeBodyByItsContentLength() throws Exception {
        String head = headOfPause() + "Connection: close\r\n";

        assertThat(talk(head + "Content-Length: 52428800\r\n\r\n"))
                .startsWith("HTTP/1.1 413 ")
                .contains("body must have at most 16384 bytes");
    }

    /** An aborted upload must not fill the log. */
    @Test
    void answersAMalformedBodyWithBadRequest() throws Exception {
        String head = headOfPause() + "Connection: close\r\n";

        assertThat(talk(head + "Transfer-Encoding: chunked\r\n\r\nnonsense\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("body must be complete");
    }

    @Test
    void answersTheHealthCheckOfHaproxyWhichNamesNoHost() throws Exception {
        assertThat(talk("GET /alive HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
    }

    /** A request without a Host header, and the first bytes of TLS. */
    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"GET /deployments HTTP/1.1", "\u0016\u0003\u0001\u0002"})
    void answersMalformedRequestsWithAJsonError(String line) throws Exception {
        assertThat(talk(line + "\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("Content-Type: application/json", "{\"error\":\"");
    }

    @Test
    void answersAWrongMethodWithTheAllowedOne() throws Exception {
        assertThat(talk("DELETE /deployments HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 405 ")
                .contains("\r\nAllow: GET\r\n");
    }

    /** These are more connections than the endpoint holds open, and more than it accepts at a time. */
    @Test
    void silentConnectionsDoNotBlockOtherRequests() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 200; i++) {
                silent.add(connect());
            }
            String request = "GET /deployments HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            assertThat(talk(request)).startsWith("HTTP/1.1 200 ");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void closesConnectionsWithASlowHeaderOrBody() throws Exception {
        String head = headOfPause();
        try (Socket silent = connect();
                Socket slowHeader = connect();
                Socket slowBody = connect()) {
            slowHeader.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            slowBody.getOutputStream().write((head + "Content-Length: 9\r\n\r\n{").getBytes(StandardCharsets.UTF_8));

            assertThat(read(slowBody)).startsWith("HTTP/1.1 408 ").contains("body must come within 5s");
            assertThat(read(slowHeader)).doesNotContain(" 200 ");
            assertThat(read(silent)).doesNotContain(" 200 ");
        }
    }

    private static String headOfPause() throws Exception {
        return "POST /deployments/echo/pause HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + node.token()
                + "\r\n";
    }

    private static String talk(String request) throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return read(socket);
        }
    }

    private static Socket connect() throws Exception {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.url().getPort());
        socket.setSoTimeout(15_000);
        return socket;
    }

    /**
     * Reads until the endpoint closes the connection; fails on a timeout. Closing resets the connection if the endpoint has
     * left a part of the request unread.
     */
    private static String read(Socket socket) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(answer);
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
        return answer.toString(StandardCharsets.UTF_8);
    }
}
