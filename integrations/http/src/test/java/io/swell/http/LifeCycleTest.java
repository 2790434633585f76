package io.swell.http;

import static com.acme.Shop.Local.probe;
import static io.swell.http.Client.headFor;
import static io.swell.http.Client.request;
import static io.swell.http.TestNode.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import io.swell.Swell;
import io.swell.http.Client.Response;
import io.swell.shared.config.InvalidConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LifeCycleTest {

    @Test
    void aNodeThatEndsAnswersAllCallsThatItHasAcceptedAndLeavesNoThread() throws Exception {
        Set<Thread> before = threads();
        TestNode node = TestNode.start("swell.deployments.shop.max-ongoing-requests = 2");
        try (node;
                Client streaming = node.connect().send(request("/shop/count", "[\"to the end\", 5000, 1000, false]"));
                Client running = node.connect().send(request("/shop/hold", "\"running\""))) {
            probe("running").begun.get(45, SECONDS);
            eventually(() -> probe("to the end").sent.get() > 0);
            try (Client queued = node.connect().send(request("/shop/echo", "\"queued\""));
                    Client arriving = node.connect().send(headFor("/shop/echo", 6) + "\"la")) {
                eventually(() -> node.gauge("buffered") == "\"running\"\"queued\"\"la".length());
                assertThat(before).isNotEqualTo(threads());

                CompletableFuture<Void> closed =
                        CompletableFuture.runAsync(node::close, task -> new Thread(task).start());
                eventually(() -> !accepts(node));
                arriving.send("te\"");
                probe("running").answer.complete("done");

                assertThat(running.read().result().asText()).isEqualTo("done");
                assertThat(queued.read().result().asText()).isEqualTo("queued");
                Response last = arriving.read();
                assertThat(last.result().asText()).isEqualTo("late");
                assertThat(last.header("Connection")).isEqualTo("close");
                assertThat(streaming.read().body()).hasLineCount(5_000);
                closed.get(60, SECONDS);
            }
        }
        eventually(() -> before.containsAll(threads()));
    }

    @Test
    void aNodeWithoutReplicasOrClassesServesThoseOfAnother() throws IOException {
        try (TestNode host = TestNode.start("swell.http.enabled = false");
                TestNode gateway = new TestNode(
                        Swell.node(TestNode.config(
                                        "akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }\nswell.deployments.shop.http = false"
                                                .formatted(host.swell().system().address())))
                                .start(),
                        host.meters())) {
            assertThat(host.swell().http()).isEmpty();
            assertThat(gateway.post("/shop/length", '"' + "x".repeat(1_000_000) + '"')
                            .result()
                            .asInt())
                    .isEqualTo(1_000_000);
            assertThat(gateway.post("/shop/count", "[\"far\", 1000, 0, false]").body())
                    .hasLineCount(1_000);
        }
    }

    @Test
    void aNodeThatRejoinsServesAndCountsAgain() throws IOException {
        try (TestNode node = TestNode.start("")) {
            assertThat(node.post("/shop/echo", "\"before\"").result().asText()).isEqualTo("before");
            ActorSystem<?> old = node.swell().currentSystem();

            Cluster.get(old).down(old.address());
            eventually(() -> !node.swell().currentSystem().classicSystem().equals(old.classicSystem()));

            try (Client client = node.connect().send(request("/shop/echo", "\"after\""))) {
                assertThat(client.read().result().asText()).isEqualTo("after");
                assertThat(node.gauge("connections")).isOne();
            }
        }
    }

    @Test
    void aTakenPortFailsTheStart() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> TestNode.start("swell.http.port = " + taken.getLocalPort()))
                    .isInstanceOf(InvalidConfiguration.class)
                    .hasMessageContainingAll("swell.http.port must be free", "was: " + taken.getLocalPort());
        }
    }

    private static boolean accepts(TestNode node) {
        try {
            node.connect().close();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("swell-http")
                        || thread.getName().contains("globalEventExecutor"))
                .collect(Collectors.toSet());
    }
}
