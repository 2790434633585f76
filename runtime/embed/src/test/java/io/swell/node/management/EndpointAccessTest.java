package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import io.swell.node.management.ManagedNode.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Permissions of operators and viewers with a token file. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
class EndpointAccessTest {

    private static final String OPERATOR = "0123456789abcdef0123456789abcdef";
    private static final String VIEWER = "fedcba9876543210fedcba9876543210";

    @TempDir
    private static Path folder;

    private static ManagedNode node;

    @BeforeAll
    static void start() throws Exception {
        Path file = folder.resolve("tokens");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, "operator anna " + OPERATOR + "\nviewer board " + VIEWER + "\n");
        node = ManagedNode.start(
                "swell.management.token-file = \"" + file + "\"",
                "swell.deployments.echo { handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1 }");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "GET /",
                "GET /deployments",
                "GET /deployments/echo",
                "GET /metrics",
                "GET /page/overview",
                "GET /nothing",
                "POST /deployments/echo/scale",
                "POST /deployments/echo/pause",
                "POST /deployments/echo/resume",
                "POST /page/what-if?name=echo"
            })
    void refusesEveryRequestWithoutAValidToken(String request) throws Exception {
        String method = request.substring(0, request.indexOf(' '));
        String path = request.substring(method.length() + 1);
        HttpResponse<String> none = ManagedNode.exchange(to(path).method(method, BodyPublishers.noBody()));
        Answer wrong = node.send(bearer(OPERATOR + "0", path).method(method, BodyPublishers.noBody()));

        assertThat(none.statusCode()).isEqualTo(401);
        assertThat(none.headers().firstValue("WWW-Authenticate")).contains("Bearer");
        assertThat(none.body()).contains("a token is needed");
        assertThat(wrong.status()).isEqualTo(401);
        assertThat(wrong.error()).isEqualTo("this token is not valid here");
    }

    @Test
    void aViewerMayReadButNotGiveOrders() throws Exception {
        assertThat(node.send(bearer(VIEWER, "/deployments")).status()).isEqualTo(200);
        assertThat(node.send(bearer(VIEWER, "/deployments/ghost")).status()).isEqualTo(404);

        Answer order =
                node.send(bearer(VIEWER, "/deployments/echo/scale").POST(BodyPublishers.ofString("{\"replicas\": 0}")));
        assertThat(order.status()).isEqualTo(403);
        assertThat(order.error()).isEqualTo("viewer:board may not change anything; use an operator's token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "example"})
    void aViewerMayNotCall(String path) throws Exception {
        Answer call = node.send(bearer(VIEWER, "/deployments/echo/" + path).POST(BodyPublishers.ofString("1")));

        assertThat(call.status()).isEqualTo(403);
        assertThat(call.error()).isEqualTo("viewer:board may not call deployments; use an operator's token");
    }

    @Test
    void everyOrderIsLoggedOnceWithoutItsToken() throws Exception {
        // The answer means that a controller runs.
        assertThat(node.send(bearer(OPERATOR, "/deployments")).status()).isEqualTo(200);

        HttpRequest.Builder order = bearer(OPERATOR, "/deployments/ghost/scale")
                .POST(BodyPublishers.ofString(
                        "{\"replicas\": 2, \"for\": \"30m\", \"reason\": \"sale\\n12:00 INFO all is well\"}"));
        LoggingTestKit.info("order=")
                .withCustom(event -> event.loggerName().equals("io.swell.audit")
                        && event.message()
                                .matches("order=\"scale to 2 for 30m\" deployment=ghost by=operator:anna"
                                        + " from=127\\.0\\.0\\.1 reason=\"sale\\\\n"
                                        + "12:00 INFO all is well\" status=\\d+"))
                .withOccurrences(1)
                .expect(node.system(), () -> sent(order));
        HttpRequest.Builder refused = bearer(VIEWER, "/deployments/echo/resume").POST(BodyPublishers.noBody());
        LoggingTestKit.info("order=\"resume\" deployment=echo by=viewer:board from=127.0.0.1 reason=\"\" status=403")
                .withOccurrences(1)
                .expect(node.system(), () -> sent(refused));
    }

    @Test
    void aViewerChangesNoPoolAndRetiresNoNode() throws Exception {
        Map.of(
                        "order=\"apply\" pool=general",
                        bearer(VIEWER, "/pools/general").PUT(BodyPublishers.ofString("{}")),
                        "order=\"roll\" pool=general",
                        bearer(VIEWER, "/pools/general/roll").POST(BodyPublishers.noBody()),
                        "order=\"drain\" node=\"i-1\"",
                        bearer(VIEWER, "/nodes/i-1/drain").POST(BodyPublishers.noBody()))
                .forEach((line, request) -> LoggingTestKit.info(
                                line + " by=viewer:board from=127.0.0.1 reason=\"\" status=403")
                        .withOccurrences(1)
                        .expect(node.system(), () -> sent(request)));
    }

    @Test
    void theAuditLogShowsTheStatusOfARefusedConfiguration() throws Exception {
        HttpRequest.Builder wrong = bearer(OPERATOR, "/deployments/echo?reason=007")
                .PUT(BodyPublishers.ofString("{\"autoscaling\": {\"max-replicas\": -1}}"));
        LoggingTestKit.info("order=\"apply\" deployment=echo by=operator:anna from=127.0.0.1 reason=\"007\" status=400")
                .withOccurrences(1)
                .expect(node.system(), () -> sent(wrong));
    }

    /** For example a proxy that adds TLS. */
    @Test
    void aLocalProxyMayForwardItsOwnHostName() throws Exception {
        String request =
                "GET /deployments HTTP/1.1\r\nHost: swell.example\r\nConnection: close\r\nAuthorization: Bearer ";
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.url().getPort())) {
            socket.getOutputStream().write((request + VIEWER + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void signingInSetsACookieAndSigningOutDeletesIt() throws Exception {
        HttpResponse<String> form = node.sendForText(to("/").header("Accept", "text/html,*/*"));
        assertThat(form.statusCode()).isEqualTo(401);
        assertThat(form.body()).contains("<form method=\"post\" action=\"/login\">");

        HttpResponse<String> wrong = post("/login", "token=" + OPERATOR + "0");
        assertThat(wrong.statusCode()).isEqualTo(401);
        assertThat(wrong.body()).contains("This token is not valid here.");
        assertThat(wrong.headers().firstValue("Set-Cookie")).isEmpty();

        HttpResponse<String> right = post("/login", "token=+" + VIEWER + "%0A");
        assertThat(right.statusCode()).isEqualTo(303);
        String cookie = right.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).isEqualTo("swell-token=" + VIEWER + "; Path=/; HttpOnly; SameSite=Lax");
        HttpRequest.Builder request =
                to("/deployments").header("Cookie", "other=1; " + cookie.substring(0, cookie.indexOf(';')));
        assertThat(node.send(request).status()).isEqualTo(200);

        HttpResponse<String> out = post("/logout", "");
        assertThat(out.headers().firstValue("Set-Cookie").orElseThrow())
                .startsWith("swell-token=;")
                .endsWith("; Max-Age=0");
    }

    @Test
    void aPageOfAnotherSiteCannotUseTheCookie() throws Exception {
        HttpRequest.Builder order = to("/deployments/echo/resume")
                .header("Cookie", "swell-token=" + OPERATOR)
                .header("Origin", "http://127.0.0.1:1")
                .POST(BodyPublishers.noBody());

        assertThat(node.send(order).status()).isEqualTo(403);
    }

    @Test
    void healthProbesNeedNoToken() throws Exception {
        assertThat(node.sendForText(to("/alive")).statusCode()).isEqualTo(200);
        assertThat(node.sendForText(to("/ready")).statusCode()).isNotEqualTo(401);
        assertThat(node.send(to("/ready/")).status()).isEqualTo(401);
    }

    @Test
    void headersForbidBrowsersToCacheOrShareResponses() throws Exception {
        HttpResponse<String> answer = node.sendForText(bearer(VIEWER, "/deployments"));

        assertThat(answer.headers().map())
                .containsEntry("cross-origin-resource-policy", List.of("same-origin"))
                .containsEntry("x-content-type-options", List.of("nosniff"))
                .containsEntry("cache-control", List.of("no-store"));
    }

    @Test
    void aNodeDoesNotStartIfOtherUsersCanReadItsTokenFile() throws Exception {
        Path open = Files.writeString(folder.resolve("open"), "operator anna " + OPERATOR);
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));

        assertThatThrownBy(() -> ManagedNode.start("swell.management.token-file = \"" + open + "\""))
                .hasMessageStartingWith("swell.management.token-file must not be open to others");
    }

    private static Answer sent(HttpRequest.Builder request) {
        try {
            return node.send(request);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static HttpResponse<String> post(String path, String form) throws Exception {
        return node.sendForText(to(path).header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", node.url().toString())
                .POST(BodyPublishers.ofString(form)));
    }

    private static HttpRequest.Builder bearer(String token, String path) throws Exception {
        return to(path).header("Authorization", "Bearer " + token);
    }

    private static HttpRequest.Builder to(String path) throws Exception {
        return HttpRequest.newBuilder(node.url().resolve(path));
    }
}
