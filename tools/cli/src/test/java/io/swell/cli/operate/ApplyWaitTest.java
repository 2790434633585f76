package io.swell.cli.operate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.swell.cli.CommandRun;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Applied;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.node.management.view.DeploymentsView;
import io.swell.testsupport.RecordBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code apply --wait} during a fail-over, and when another operator applies a change. */
class ApplyWaitTest {

    private static final String NO_ANSWER = "";

    private final Queue<String> states = new ArrayDeque<>();
    private String out = "";
    private boolean isDiskFull;

    @TempDir
    private Path folder;

    private HttpServer node;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", this::answer);
        node.start();
        states.add(state(1)); // seen before the change
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    @Test
    void waitsUntilTheControllerReportsItsChange() throws IOException {
        states.addAll(List.of(state(1), NO_ANSWER, state(2)));

        assertThat(apply()).isZero();

        assertThat(states).isEmpty();
        assertThat(out)
                .contains("echo: the controller has not reported it since the change\n")
                .endsWith("all replicas run as applied\n");
    }

    @Test
    void failsIfAnotherOperatorHasChangedTheDeployment() throws IOException {
        states.add(state(3));

        assertThat(apply()).isEqualTo(1);

        assertThat(out).endsWith("echo: somebody else has changed it since; it has version 3\n");
    }

    @Test
    void warnsOfAChangeThatIsNotSavedAndKeepsIt() throws IOException {
        isDiskFull = true;
        states.add(state(2));

        assertThat(apply()).isZero();

        assertThat(out).endsWith("all replicas run as applied\nswell: the disk is full\n");
    }

    private int apply() throws IOException {
        Path file = Files.writeString(folder.resolve("shop.conf"), "echo {}");
        String url = "http://127.0.0.1:" + node.getAddress().getPort();
        CommandRun run = CommandRun.of("apply --wait --timeout 20s --url " + url, file);
        out = run.out() + run.err();
        return run.code();
    }

    /** A change raises version 1 to 2. Each state is returned once. */
    private void answer(HttpExchange request) throws IOException {
        boolean isDryRun = "dry-run=true".equals(request.getRequestURI().getQuery());
        String answer = request.getRequestMethod().equals("GET")
                ? states.remove()
                : NodeAnswers.write(new ChangeView(
                        "echo", ChangeView.CHANGED, isDryRun ? 1 : 2, List.of(), false, List.of(), "", null));
        if (isDiskFull && !isDryRun && request.getRequestMethod().equals("PUT")) {
            answer = "{\"warning\":\"the disk is full\"," + answer.substring(1);
        }
        byte[] body = (answer.isEmpty() ? "{\"error\":\"no controller answered within 5s\"}" : answer)
                .getBytes(StandardCharsets.UTF_8);
        request.sendResponseHeaders(answer.isEmpty() ? 503 : 200, body.length);
        request.getResponseBody().write(body);
        request.close();
    }

    private static String state(long version) {
        DeploymentView healthy = RecordBuilder.of(DeploymentView.class)
                .with("name", "echo")
                .with("policy", "adaptive")
                .with("health", DeploymentView.HEALTHY)
                .with("target", 1)
                .with("observed", new Observed(1, 0, 0, 0, 0))
                .with("reason", "holds 1")
                .with("applied", new Applied(version, "2026-12-01T12:00:00Z", "none", ""))
                .build();
        try {
            return NodeAnswers.write(new DeploymentsView(
                    List.of(healthy), List.of(), null, List.of(), List.of(), /* onlyController= */ null));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
