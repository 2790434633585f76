package io.swell.node.management.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.node.management.access.Visitor.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's token that a node without a token file creates for its own user. Each start has a new one, so the file that a killed node
 * leaves behind is of no use to a program that listens at its port later.
 */
public final class LocalToken implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalToken.class);

    private static final Visitor HOLDER = new Visitor(Role.OPERATOR, "local");
    private static final int BYTES = 32;

    private final LocalTokenFiles files;
    private final String token;
    private @Nullable InetSocketAddress endpoint;
    private volatile @Nullable Path file;

    public LocalToken(LocalTokenFiles files) {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        this.files = files;
        this.token = HexFormat.of().formatHex(bytes);
    }

    /** Writes the file. Call it once the endpoint listens, since until then the address may be another node's. */
    public synchronized void publish(InetSocketAddress listening) {
        endpoint = listening;
        try {
            file = files.write(listening, token);
        } catch (IOException e) {
            LOG.warn(
                    "This node cannot save a token, so its management endpoint accepts no changes. Give it a home or a temporary folder that it can write, or set swell.management.token-file. why={}",
                    e.getMessage());
        }
    }

    /** Writes the file again, since systems delete temporary files that are some days old. */
    public synchronized void touch() {
        if (endpoint != null && file != null) {
            publish(endpoint);
        }
    }

    /** Empty if no file could be written. */
    public Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** The holder of a token; empty if it is not this one. */
    public Optional<Visitor> find(String given) {
        return MessageDigest.isEqual(token.getBytes(UTF_8), given.getBytes(UTF_8))
                ? Optional.of(HOLDER)
                : Optional.empty();
    }

    /** Deletes the file. Call it while the endpoint still listens, since the next node at its address has the same file. */
    @Override
    public synchronized void close() {
        file().ifPresent(written -> written.toFile().delete());
        endpoint = null;
    }
}
