package io.swell.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Adapter;
import io.swell.node.management.ManagedNode;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.Term;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The probes of a node: {@code /alive} for a supervisor, {@code /ready} for a load balancer. */
class HealthPartTest {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @Test
    void aNodeIsReadyWithoutAControllerUntilItLeaves() throws Exception {
        try (ManagedNode node = ManagedNode.start("akka.cluster.roles = [handle, replica]")) {
            await(node, "ready", "200 this node is ready");
            await(node, "alive", "200 this node works");

            node.swell().leave(Duration.ofSeconds(5)).toCompletableFuture().join();

            assertThat(ask(node, "ready")).isEqualTo("503 this node is leaving");
            assertThat(ask(node, "alive")).isEqualTo("200 this node works");
        }
    }

    @Test
    void aNodeIsAliveButNotReadyUntilASeedNodeAdmitsIt() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ManagedNode node = ManagedNode.start(
                        "akka.cluster.seed-nodes = [\"akka://swell@127.0.0.1:" + silent.getLocalPort() + "\"]")) {
            assertThat(ask(node, "alive")).startsWith("200");
            assertThat(ask(node, "ready")).isEqualTo("503 this node is in no cluster yet; it looks for its seed nodes");
        }
    }

    @Test
    void aNodeWhoseReplicaHostHasEndedIsNeitherAliveNorReady() throws Exception {
        try (ManagedNode node = ManagedNode.start()) {
            await(node, "ready", "200 this node is ready");
            Adapter.toClassic(node.system())
                    .actorSelection("/system/swell-replica-host")
                    .tell(akka.actor.Kill.getInstance(), akka.actor.ActorRef.noSender());

            String why = "503 the replica host of this node has ended; restart the node";
            await(node, "alive", why);
            assertThat(ask(node, "ready")).isEqualTo(why);
        }
    }

    @Test
    void aSealedNodeIsAliveButNotReadyExceptDuringARollout() throws Exception {
        try (ManagedNode node = ManagedNode.start(
                "akka.cluster.roles = [replica], swell.replica-host { pool = general, node-id = a }")) {
            await(node, "ready", "200 this node is ready");

            Adapter.toClassic(node.system())
                    .actorSelection("/system/swell-replica-host")
                    .tell(
                            new HostCommand.SealHost(new Term(1, 1), false, /* reopens= */ false),
                            akka.actor.ActorRef.noSender());

            await(node, "ready", "503 this node is empty, and its pool removes it");
            assertThat(ask(node, "alive")).isEqualTo("200 this node works");

            Adapter.toClassic(node.system())
                    .actorSelection("/system/swell-replica-host")
                    .tell(
                            new HostCommand.SealHost(new Term(1, 1), true, /* reopens= */ false),
                            akka.actor.ActorRef.noSender());
            await(node, "ready", "200 this node is ready");
        }
    }

    private static void await(ManagedNode node, String path, String expected) {
        TestProbe.create(node.system())
                .awaitAssert(
                        Duration.ofSeconds(20),
                        Duration.ofMillis(100),
                        () -> assertThat(ask(node, path)).isEqualTo(expected));
    }

    private static String ask(ManagedNode node, String path) throws Exception {
        HttpResponse<String> response = CLIENT.send(
                HttpRequest.newBuilder(node.url().resolve("/" + path)).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip();
    }
}
