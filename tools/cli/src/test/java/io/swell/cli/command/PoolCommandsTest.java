package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.cli.CommandRun;
import io.swell.node.NodeMain;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for pools against a real node, which is started again from its state folder. */
class PoolCommandsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    /** Lists one machine, which goes when the file {@code gone} exists. */
    public static final class Stuck implements NodeProvider {
        private final Path gone;

        public Stuck(NodePoolConfig pool) {
            gone = Path.of(pool.providerConfig().getString("folder"), "gone");
        }

        @Override
        public NodeListing list() {
            return Files.exists(gone)
                    ? new NodeListing(0, List.of())
                    : new NodeListing(1, List.of(new Node("zone/i-1", State.STARTING)));
        }

        @Override
        public void growTo(int count) {}

        @Override
        public void remove(String id) {}
    }

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // each test starts it
    private ActorSystem<Void> node;

    private final int port = FreePorts.several(1).get(0);
    private String url = "";

    private void start() throws Exception {
        node = NodeMain.start(NodeMain.withDefaults(
                ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.coordinated-shutdown.exit-jvm = off
                swell.cluster.state-folder = "%s"
                swell.management { enabled = true, port = 0 }
                swell.node-pools.general { provider = "%s", resources.cpu = 4, max-nodes = 10 }
                swell.node-pools.general { provider-config.folder = "%s", poll-interval = 200ms }
                """.formatted(port, folder, Stuck.class.getName(), folder))));
        url = Swell.get(node)
                .management()
                .orElseThrow()
                .toCompletableFuture()
                .get(LONG.toSeconds(), TimeUnit.SECONDS)
                .toString();
        await().atMost(LONG).until(() -> swell("explain --nodes").out().contains("zone/i-1"));
    }

    @AfterEach
    void stop() throws Exception {
        node.terminate();
        node.getWhenTerminated().toCompletableFuture().get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    private CommandRun swell(String line, Object... more) {
        return CommandRun.of(line + " --url " + url, more);
    }

    private Path file(String pools) throws Exception {
        return Files.writeString(
                folder.resolve("pools.conf"),
                "swell.node-pool-defaults.poll-interval = 200ms, swell.node-pools { " + pools + " }");
    }

    @Test
    void appliedSettingsAndARollOutlastARestart() throws Exception {
        start();
        Path raised = file("general { resources.cpu = 4, max-nodes = 20 }");
        assertThat(swell("apply --dry-run", raised).output()).endsWith("nothing was changed (--dry-run)\n");
        assertThat(swell("apply --prune", raised).refusal()).contains("needs a file that declares deployments");
        assertThat(swell("apply", raised).output())
                .isEqualTo("pool general: changed\n    max-nodes: 10 → 20\napplied: pool general (revision 1)\n");
        assertThat(swell("apply", file("general { provider = external, resources.cpu = 4, max-nodes = 20 }"))
                        .output())
                .contains("not applied: its provider", "nothing to change");
        assertThat(swell("apply", file("other { resources.cpu = 4, max-nodes = 1 }"))
                        .code())
                .isEqualTo(1);
        assertThat(put("", "{\"command\": {\"program\": [\"true\"]}}"))
                .startsWith("400")
                .contains("command cannot be applied");
        assertThat(put("?revision=0", "{\"resources\": {\"cpu\": 4}, \"max-nodes\": 3}"))
                .startsWith("409");
        assertThat(swell("roll genera").err()).contains("(nearest: general)");
        assertThat(swell("drain i-9").err()).contains("no pool has a node i-9");
        assertThat(swell("roll general").output()).contains("its nodes are replaced");

        stop();
        start();

        assertThat(swell("explain --nodes").output())
                .contains("0 to 20 nodes", "settings: applied, revision 1", "pool general rolls: 0 of 1 node replaced");
        assertThat(swell("roll general --cancel").output()).contains("cancelled");
        assertThat(swell("status").output()).doesNotContain("rolls");
        assertThat(swell("drain zone/i-1").output()).startsWith("node zone/i-1: its replicas are replaced");
    }

    @Test
    void waitFailsAfterItsTimeoutAndSucceedsOnceTheNodeIsGone() throws Exception {
        start();
        assertThat(swell("roll general --wait --cancel").refusal()).contains("--wait must not stand beside --cancel");
        for (String command : List.of("roll general", "drain zone/i-1")) {
            CommandRun late = swell(command + " --wait --timeout 1ms");
            assertThat(late.code()).isEqualTo(1);
            assertThat(late.out()).contains("not done after 1ms (--timeout)");
        }

        Files.createFile(folder.resolve("gone"));

        assertThat(swell("roll general --wait").output()).endsWith("pool general has no node left to replace\n");
    }

    private String put(String query, String body) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(url).resolve("/pools/general" + query))
                                .header(
                                        "Authorization",
                                        "Bearer "
                                                + LocalTokenFiles.ofUser()
                                                        .find(URI.create(url))
                                                        .orElseThrow())
                                .PUT(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
