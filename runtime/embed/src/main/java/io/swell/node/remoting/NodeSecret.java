package io.swell.node.remoting;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.setup.Setup;
import io.swell.shared.lasting.LastingNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The key that a lone node shares with the JVMs of its pools, and its certificate. Both ends of a connection must have it. It is made when
 * it is first needed, so that a start does not wait for it, and it is never in a file or a configuration. As a {@link Setup}, it gives
 * an actor system the secret of another. Thread-safe.
 */
public final class NodeSecret extends Setup {

    private static final char[] NO_PASSWORD = {};

    private static volatile @Nullable NodeSecret ofParent;

    /** The key and the certificate in Base64, with a space between them. */
    private @Nullable String text;

    /** For the context, so that the text does not wait for it. */
    private final Object loading = new Object();

    private @Nullable SSLContext context;
    private volatile boolean isShared;

    private NodeSecret() {}

    /** A node keeps its secret when it rejoins, since the JVMs of its pools go on. */
    public static NodeSecret of(ClassicActorSystemProvider system) {
        NodeSecret given =
                system.classicSystem().settings().setup().get(NodeSecret.class).orElse(ofParent);
        return given != null ? given : LastingNode.get(system).keep(NodeSecret.class, NodeSecret::new);
    }

    /** Gives this JVM the secret that its parent has shared. */
    public static void adopt(String text) {
        NodeSecret secret = new NodeSecret();
        secret.text = text;
        ofParent = secret.shared();
    }

    /** Notes that another node gets this secret. Loading TLS takes half a second, so that begins now, while the other node starts. */
    public NodeSecret shared() {
        if (!isShared) {
            isShared = true;
            Thread.ofPlatform().name("swell-tls").daemon().start(this::context);
        }
        return this;
    }

    /** If not, every connection is a stranger's. */
    boolean isShared() {
        return isShared;
    }

    /** As one line, for {@link #adopt}. */
    public synchronized String text() {
        if (text == null) {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec("secp256r1"));
                KeyPair keys = generator.generateKeyPair();
                Base64.Encoder base64 = Base64.getEncoder();
                text = base64.encodeToString(keys.getPrivate().getEncoded()) + " "
                        + base64.encodeToString(SelfSigned.certificate(keys));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java cannot make a key for TLS between nodes", e);
            }
        }
        return text;
    }

    /** Presents the certificate, and trusts no other. */
    SSLContext context() {
        synchronized (loading) {
            if (context == null) {
                try {
                    context = contextOf(text());
                } catch (GeneralSecurityException | IOException e) {
                    throw new IllegalStateException("this Java cannot use the key for TLS between nodes", e);
                }
            }
            return context;
        }
    }

    private static SSLContext contextOf(String text) throws GeneralSecurityException, IOException {
        String[] parts = text.split(" ", 2);
        Base64.Decoder base64 = Base64.getDecoder();
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(base64.decode(parts[0])));
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(base64.decode(parts[1])));
        KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would spend thousands of hashes on the empty password
        store.load(null, null);
        store.setKeyEntry("node", key, NO_PASSWORD, new Certificate[] {certificate});
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(store, NO_PASSWORD);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }
}
