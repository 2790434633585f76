package io.swell.node.remoting;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.stream.TLSClosing;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import io.swell.shared.transport.HostCodecs;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Lets a lone node connect to its own port once, before its pool starts a JVM. The first connection makes the {@link NodeSecret} and loads
 * a thousand classes, which takes a saturated node many seconds. No message is sent.
 */
public final class FirstConnection {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private FirstConnection() {}

    /** Returns at once. */
    public static void rehearse(ActorSystem<?> system) {
        Thread.ofPlatform().name("swell-first-connection").daemon().start(() -> {
            try {
                connect(system);
                HostCodecs.build(system);
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(FirstConnection.class).debug("This node could not connect to itself.", e);
            }
        });
    }

    static void connect(ActorSystem<?> system) {
        SecretEngines engines = new SecretEngines(system.classicSystem());
        NodeSecret.of(system).shared().context();
        Address self = Cluster.get(system).selfAddress();
        String host = self.getHost().orElseThrow();
        int port = self.getPort().orElseThrow();
        Flow<ByteString, ByteString, ?> connection = Tcp.get(system)
                .outgoingConnectionWithTls(
                        InetSocketAddress.createUnresolved(host, port), // as Artery does
                        () -> engines.createClientSSLEngine(host, port),
                        Optional.empty(),
                        List.of(),
                        Optional.of(PATIENCE),
                        Optional.of(PATIENCE),
                        _ -> Optional.empty(),
                        TLSClosing.eagerClose());
        // TLS sends the byte only after its handshake, and Artery takes it for the beginning of a header.
        Source.single(ByteString.fromInts(0))
                .via(connection)
                .runWith(Sink.ignore(), system)
                .toCompletableFuture()
                .join();
    }
}
