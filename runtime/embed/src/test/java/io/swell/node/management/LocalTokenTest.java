package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode.Answer;
import io.swell.node.management.access.LocalTokenFiles;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may do what at a node without a token file. */
class LocalTokenTest {

    private static final String ECHO =
            "swell.deployments.echo { handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1 }";
    private static final String WRONG = "0123456789abcdef0123456789abcdef";

    private static ManagedNode node;

    @BeforeAll
    static void start() {
        node = ManagedNode.start(ECHO);
        node.await("/deployments/echo", it -> it.status() == 200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "POST, /deployments/echo/scale?replicas=0",
        "POST, /deployments/echo/pause",
        "POST, /deployments/echo/resume",
        "POST, /deployments/echo/call",
        "POST, /deployments/echo/example",
        "PUT, /deployments/echo",
        "PUT, /deployments/echo?dry-run=true",
        "DELETE, /deployments/echo?version=0",
        "PUT, /report-interval",
        "PUT, /pools/general",
        "POST, /pools/general/roll",
        "POST, /nodes/i-1/drain",
        "POST, /lost-nodes"
    })
    void refusesChangesAndCallsWithoutItsToken(String method, String path) throws Exception {
        HttpRequest.Builder request = to(node, path).method(method, BodyPublishers.noBody());

        assertThat(ManagedNode.sendAsIs(request).status()).isEqualTo(401);
        assertThat(ManagedNode.sendAsIs(request.header("Authorization", "Bearer " + WRONG))
                        .status())
                .isEqualTo(401);
    }

    /** A command may send the token of an earlier node, or of another cluster. */
    @Test
    void everybodyMayReadEvenWithAWrongToken() throws Exception {
        HttpRequest.Builder request = to(node, "/deployments/echo");

        assertThat(ManagedNode.sendAsIs(request).status()).isEqualTo(200);
        assertThat(ManagedNode.sendAsIs(request.header("Authorization", "Bearer " + WRONG))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aRefusalNamesTheFileAndNotTheToken() throws Exception {
        String refusal = ManagedNode.sendAsIs(resume(node)).error();

        assertThat(refusal).contains("`swell page`").doesNotContain(node.token());
        assertThat(Files.readString(Path.of(refusal.replaceFirst(".* the content of ", ""))))
                .isEqualTo(node.token() + "\n");
    }

    @Test
    void signingInSetsNoCookieThatOtherPortsWouldGet() throws Exception {
        var answer = node.sendForText(to(node, "/login").POST(BodyPublishers.ofString("token=" + node.token())));

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(answer.headers().firstValue("Set-Cookie")).isEmpty();
    }

    @Test
    void eachNodeHasATokenOfItsOwnUntilItEnds() throws Exception {
        URI url;
        try (ManagedNode other = ManagedNode.start(ECHO)) {
            url = other.url();
            assertThat(other.order("/deployments/echo/resume", "").status()).isEqualTo(200);
            assertThat(other.send(resume(other).header("Authorization", "Bearer " + node.token()))
                            .status())
                    .isEqualTo(401);
        }

        assertThat(LocalTokenFiles.ofUser().find(url)).isEmpty();
        assertThat(node.order("/deployments/echo/resume", "").status()).isEqualTo(200);
    }

    @Test
    void aNodeThatFindsItsPortTakenLeavesTheTokenOfTheOtherAlone() throws Exception {
        String token = node.token();
        try (ManagedNode late =
                ManagedNode.start("swell.management.port = " + node.url().getPort())) {
            assertThat(late.swell().management().orElseThrow())
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableOfType(ExecutionException.class);
        }

        assertThat(node.token()).isEqualTo(token);
    }

    @Test
    void aNodeBehindAProxyThatAuthenticatesNeedsNoToken() throws Exception {
        try (ManagedNode open = ManagedNode.start(ECHO, "swell.management.i-know-this-is-open = true")) {
            Answer answer = open.order("/deployments/echo/resume", "");

            assertThat(answer.status()).isEqualTo(200);
        }
    }

    private static HttpRequest.Builder resume(ManagedNode at) throws Exception {
        return to(at, "/deployments/echo/resume").POST(BodyPublishers.noBody());
    }

    private static HttpRequest.Builder to(ManagedNode at, String path) throws Exception {
        return HttpRequest.newBuilder(at.url().resolve(path));
    }
}
