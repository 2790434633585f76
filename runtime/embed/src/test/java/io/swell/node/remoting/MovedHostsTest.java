package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.node.remoting.ResolvedNames.Move;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MovedHostsTest {

    private static final List<String> CONNECTED = List.of("node1");
    private static final Map<String, Long> MEMBER = Map.of("node1", 7L);
    private static final int PATIENCE_MILLIS = 60_000;

    private final List<String> lookups = new ArrayList<>();
    private Set<String> addresses = Set.of("10.0.0.1");
    private final ResolvedNames<String> names = new ResolvedNames<>(node -> {
        lookups.add(node);
        return addresses;
    });

    @Test
    void aMoveIsNoticedOnceAndOnlyAfterTheOldMemberIsLost() {
        names.moves(CONNECTED, MEMBER);
        addresses = Set.of("10.0.0.2");
        assertThat(names.moves(CONNECTED, MEMBER)).isEmpty();
        assertThat(lookups).hasSize(1);

        assertThat(names.moves(CONNECTED, Map.of()))
                .containsExactly(new Move<>("node1", Set.of("10.0.0.1"), addresses));
        assertThat(names.moves(CONNECTED, Map.of())).isEmpty();
    }

    @Test
    void aNameMayBeUnknownBetweenTheTwoMachines() {
        names.moves(CONNECTED, MEMBER);
        addresses = Set.of();
        assertThat(names.moves(CONNECTED, Map.of())).isEmpty();

        addresses = Set.of("10.0.0.2");
        assertThat(names.moves(CONNECTED, Map.of())).hasSize(1);
    }

    @Test
    void aRestartAFurtherAddressAndANodeThatJoinedAtItsNewAddressCloseNothing() {
        names.moves(CONNECTED, MEMBER);
        assertThat(names.moves(CONNECTED, Map.of())).isEmpty();
        addresses = Set.of("10.0.0.1", "fd00::1");
        assertThat(names.moves(CONNECTED, Map.of())).isEmpty();
        addresses = Set.of("10.0.0.2");
        assertThat(names.moves(CONNECTED, Map.of("node1", 8L))).isEmpty();
        assertThat(names.moves(CONNECTED, Map.of())).isEmpty();
    }

    /** Fails when a new version of the library has lost the private method. */
    @Test
    void arteryClosesItsConnectionToAPeerThatNeverAnswers() throws Exception {
        ActorTestKit node = ActorTestKit.create(
                "swell",
                NodeMain.withDefaults(
                        ConfigFactory.parseString(
                                "akka.remote.artery { canonical.port = 0, advanced.handshake-timeout = 10m }, akka.coordinated-shutdown.exit-jvm = off")));
        try (ServerSocket peer = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            peer.setSoTimeout(PATIENCE_MILLIS);
            Address address = new Address("akka", "swell", "127.0.0.1", peer.getLocalPort());
            ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(node.system());
            ArteryTransport transport = (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
            system.actorSelection(address + "/user/nobody").tell("hello", ActorRef.noSender());
            try (Socket connection = peer.accept()) {
                MovedHosts.disconnect(transport.association(address));

                assertThat(CompletableFuture.runAsync(() -> readUntilClosed(connection)))
                        .succeedsWithin(Duration.ofMillis(PATIENCE_MILLIS));
            }
        } finally {
            node.shutdownTestKit();
        }
    }

    private static void readUntilClosed(Socket connection) {
        try {
            connection.getInputStream().readAllBytes();
        } catch (IOException reset) {
            // Artery aborts the connection.
        }
    }
}
