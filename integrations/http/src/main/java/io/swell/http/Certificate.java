package io.swell.http;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import java.io.File;
import java.util.List;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's certificate and key. New connections get the new ones when the files change. */
final class Certificate {

    private static final Logger LOG = LoggerFactory.getLogger(Certificate.class);

    private final File chain;
    private final File key;
    private List<Long> modified;
    private SslContext context;

    /** @throws InvalidConfiguration if the files cannot be used */
    Certificate(HttpSettings.Tls files) {
        this.chain = files.certificateFile().toFile();
        this.key = files.keyFile().toFile();
        this.modified = modified();
        this.context = read();
    }

    /** Files that cannot be used change nothing: somebody may be writing them. */
    synchronized SslContext context() {
        List<Long> latest = modified();
        if (!latest.equals(modified)) {
            modified = latest;
            try {
                context = read();
                LOG.info("http uses the changed certificate file={}", chain);
            } catch (InvalidConfiguration e) {
                LOG.error("The previous certificate stays in use until you correct its files: {}", e.getMessage());
            }
        }
        return context;
    }

    private List<Long> modified() {
        return List.of(chain.lastModified(), chain.length(), key.lastModified(), key.length());
    }

    private SslContext read() {
        try {
            return SslContextBuilder.forServer(chain, key)
                    .sslProvider(SslProvider.JDK)
                    .build();
        } catch (SSLException | IllegalArgumentException e) {
            throw ServerProvider.invalid(
                    "tls",
                    "must name a certificate in PEM and its key as unencrypted PKCS #8 (`openssl pkey -in KEY` converts a key): "
                            + e.getMessage(),
                    "");
        }
    }
}
