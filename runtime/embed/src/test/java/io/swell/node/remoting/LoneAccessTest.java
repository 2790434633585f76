package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Who can connect to a node without seed nodes. {@code ProcessesIT} has the JVMs of its pool. */
class LoneAccessTest {

    private static final String NODE = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.actor.testkit.typed { filter-leeway = 60s, single-expect-default = 60s }
            akka.cluster.seed-node-timeout = 300ms
            swell.cluster.exit-jvm = false
            """;

    private final List<ActorSystem<?>> systems = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        systems.forEach(ActorSystem::terminate);
        for (ActorSystem<?> system : systems) {
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void onlyANodeWithTheSecretJoinsOrDeliversAMessage() {
        ActorSystem<?> lone = system(setup(""));
        Swell.node(lone).start();
        TestProbe<String> inbox = TestProbe.create(lone);
        String path = ActorRefResolver.get(lone).toSerializationFormat(inbox.ref());
        String joining = "akka.cluster.seed-nodes = [\"" + lone.address() + "\"]\n";
        String withTls = "include \"swell-lone.conf\"\n";

        for (String settings : List.of("", withTls)) {
            ActorSystem<?> stranger = system(setup(settings + "swell.cluster.join-itself = false"));
            LoggingTestKit.warn("[" + stranger.address() + "] - Couldn't join seed nodes")
                    .withCheckExcess(false)
                    .expect(stranger, () -> {
                        Cluster.get(stranger).joinSeedNodes(List.of(lone.address()));
                        return send("from a stranger", path, stranger);
                    });
        }
        ActorSystem<?> own =
                system(setup(withTls + joining).withSetup(NodeSecret.of(lone).shared()));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Cluster.get(own).state().members().size() > 1);
        send("from its own", path, own);

        inbox.expectMessage("from its own");
        assertThat(Cluster.get(lone).state().getMembers())
                .extracting(member -> member.address())
                .containsExactlyInAnyOrder(lone.address(), own.address());
    }

    @Test
    void aNodeConnectsToItselfWithoutAWarning() {
        ActorSystem<?> lone = system(setup(""));

        LoggingTestKit.empty().withLogLevel(Level.WARN).withOccurrences(0).expect(lone, () -> {
            FirstConnection.connect(lone);
            return null;
        });
    }

    /** The certificate is no secret: the node shows it to whoever connects. */
    @Test
    void hangsUpOnAClientWithoutTlsOrWithoutTheKey() throws Exception {
        ActorSystem<?> lone = NodeMain.createSystem(
                "shop",
                NodeMain.withDefaults(ConfigFactory.parseString(
                        "akka { remote.artery.canonical.port = 0, coordinated-shutdown.exit-jvm = off }")));
        systems.add(lone);
        SSLContext client = trusting(NodeSecret.of(lone).text().split(" ", 2)[1]);

        try (Socket plain = new Socket(
                InetAddress.getLoopbackAddress(), lone.address().getPort().orElseThrow())) {
            plain.setSoTimeout(60_000);
            plain.getOutputStream().write("AKKA and more".getBytes(StandardCharsets.US_ASCII));
            assertThat(plain.getInputStream().readAllBytes())
                    .as("at most an alert")
                    .hasSizeLessThan(8);
        }
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory()
                .createSocket("127.0.0.1", lone.address().getPort().orElseThrow())) {
            socket.setSoTimeout(60_000);
            assertThatThrownBy(socket::startHandshake)
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class)
                    .hasMessageNotContainingAny("Unsupported or unrecognized SSL message", "PKIX");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "akka.cluster.seed-nodes = [\"akka://shop@127.0.0.1:25520\"]",
                "include \"swell-discovery.conf\"",
                "include \"swell-tls.conf\"",
                "swell.cluster.join-itself = false",
                "swell.cluster.private-network = true"
            })
    void aClusterThatTheUserHasSetUpStaysAsItIs(String setting) {
        Config config = config(setting);

        assertThat(LoneAccess.close(config)).isSameAs(config);
    }

    @Test
    void swellDoesNotStartInASystemThatItCouldNotClose() {
        String scheduler = "akka.scheduler.implementation = akka.actor.LightArrayRevolverScheduler\n";

        assertThatThrownBy(() -> Swell.get(system(setup(scheduler))))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("include \"swell-lone.conf\"");
        Config cured = config(scheduler + "include \"swell-lone.conf\"");
        assertThat(LoneAccess.problem(cured, SwellSettings.fromConfig(cured))).isEmpty();
    }

    @Test
    void aPoolOfMachinesNeedsAControllerWithSeedNodes() {
        Config config = config("""
                akka.remote.artery.canonical.hostname = node1.invalid
                swell.node-pools.general { provider = external, resources.cpu = 1, max-nodes = 2 }
                """);

        assertThatThrownBy(() -> NodeMain.check("shop", config))
                .hasMessageContaining("nodes of pool general could not join");
    }

    private static ActorSystem<?> send(String message, String path, ActorSystem<?> from) {
        from.classicSystem()
                .actorSelection(path.substring(0, path.indexOf('#')))
                .tell(message, ActorRef.noSender());
        return from;
    }

    private static SSLContext trusting(String certificate) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry(
                "node",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(Base64.getDecoder().decode(certificate))));
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trusted.getTrustManagers(), null);
        return context;
    }

    private static Config config(String settings) {
        return ConfigFactory.load(ConfigFactory.parseString(NODE + settings));
    }

    private static ActorSystemSetup setup(String settings) {
        return ActorSystemSetup.create(BootstrapSetup.create(config(settings)));
    }

    private ActorSystem<?> system(ActorSystemSetup setup) {
        systems.add(ActorSystem.create(Behaviors.empty(), "shop", setup));
        return systems.getLast();
    }
}
