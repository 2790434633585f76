package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with {@code swell-tls.conf} and certificates of {@code deploy/certificates}. */
class TlsBetweenNodesTest {

    /** Answers with the request itself. */
    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    private static final String PLAIN = """
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown.exit-jvm = off
            swell.deployments.echo.handler = "io.swell.node.remoting.TlsBetweenNodesTest$Echo"
            """;

    @TempDir
    private Path folder;

    private final List<ActorSystem<Void>> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (ActorSystem<Void> node : nodes) {
            node.terminate();
            node.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void nodesWithCertificatesOfOneAuthorityServeEachOther() throws Exception {
        ActorSystem<Void> first = node(tls("ours"), "akka.cluster.roles = [controller, replica]");
        makeCertificates("ours"); // the second node has another one of the same authority
        ActorSystem<Void> second = node(tls("ours"), joining(first), "akka.cluster.roles = [handle]");

        try (DeploymentHandle<String, String> echo = Swell.get(second).handle("echo", String.class, String.class)) {
            String large = "x".repeat(5 << 20); // has a connection of its own
            assertThat(echo.call("hello").toCompletableFuture().get(30, TimeUnit.SECONDS))
                    .isEqualTo("hello");
            assertThat(echo.call(large).toCompletableFuture().get(30, TimeUnit.SECONDS))
                    .isEqualTo(large);
        }
    }

    @Test
    void aNodeWithoutTlsOrWithACertificateOfAnotherAuthorityCannotJoin() throws Exception {
        ActorSystem<Void> inside = node(tls("ours"), "akka.actor.testkit.typed.filter-leeway = 40s");
        String theirs = tls("theirs");
        // The outside node trusts the cluster's authority, so only the cluster can refuse the connection.
        Files.copy(folder.resolve("ours/ca.crt"), folder.resolve("theirs/ca.crt"), StandardCopyOption.REPLACE_EXISTING);

        LoggingTestKit.warn("no node of akka.cluster.seed-nodes has admitted it")
                .withOccurrences(2)
                .expect(inside, () -> {
                    node(joining(inside));
                    node(theirs, joining(inside));
                    return null;
                });

        assertThat(members(inside)).containsExactly(inside.address().toString());
    }

    private ActorSystem<Void> node(String... settings) {
        ActorSystem<Void> node =
                NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString(PLAIN + String.join("\n", settings))));
        nodes.add(node);
        return node;
    }

    private static String joining(ActorSystem<Void> seed) {
        return "akka.cluster.seed-nodes = [\"" + seed.address() + "\"]";
    }

    private String tls(String authority) throws IOException, InterruptedException {
        return """
                include "swell-tls.conf"
                akka.remote.artery.ssl.rotating-keys-engine.secret-mount-point = "%s"
                """.formatted(makeCertificates(authority));
    }

    private Path makeCertificates(String authority) throws IOException, InterruptedException {
        Path certificates = folder.resolve(authority);
        Process script = new ProcessBuilder("bash", "../../deploy/certificates", certificates.toString())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        assertThat(script.waitFor()).isZero();
        return certificates;
    }

    private static List<String> members(ActorSystem<Void> node) {
        return StreamSupport.stream(Cluster.get(node).state().getMembers().spliterator(), false)
                .map(Member::address)
                .map(Object::toString)
                .toList();
    }
}
