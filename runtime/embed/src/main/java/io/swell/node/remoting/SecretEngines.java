package io.swell.node.remoting;

import akka.actor.ActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.slf4j.LoggerFactory;
import scala.Option;

/** Gives each connection of a lone node the TLS that asks for its {@link NodeSecret}. {@code swell-lone.conf} names this class. */
public final class SecretEngines implements SSLEngineProvider {

    /** The version that Akka's own providers use. */
    private static final String PROTOCOL = "TLSv1.2";

    private final ActorSystem system;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Called by Akka. */
    public SecretEngines(ActorSystem system) {
        this.system = system;
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engine("refuses a connection", "list it in its own akka.cluster.seed-nodes");
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        SSLEngine engine = engine(
                "cannot connect to " + host + ":" + port,
                "set akka.cluster.seed-nodes, or swell.cluster.join-itself = false if your code joins one");
        engine.setUseClientMode(true);
        return engine;
    }

    /** Without a peer's address, the engine resumes no session. */
    private SSLEngine engine(String refusal, String cure) {
        NodeSecret secret = NodeSecret.of(system);
        if (!secret.isShared() && !hasWarned.getAndSet(true)) {
            LoggerFactory.getLogger(SecretEngines.class)
                    .warn(
                            "This node {}: without seed nodes or discovery, it talks only to the JVMs of its own pools. To make it part of a cluster, {}.",
                            refusal,
                            cure);
        }
        SSLEngine engine = secret.context().createSSLEngine();
        engine.setEnabledProtocols(new String[] {PROTOCOL});
        return engine;
    }

    /** The handshake has checked all there is. */
    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.empty();
    }
}
