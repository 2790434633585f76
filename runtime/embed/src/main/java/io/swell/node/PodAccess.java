package io.swell.node;

import com.typesafe.config.Config;
import io.swell.node.remoting.ClusterPort;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.input.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps a pod from starting with an open cluster port, if Swell has set its cluster up: by the chart, the manifests or {@code
 * swell.kubernetes.pods}. A network policy does not count, since nothing tells whether it is enforced.
 */
@InternalApi
public final class PodAccess {

    private static final String ARTERY = "akka.remote.artery.";
    private static final String DISCOVERY = "akka.discovery.method";

    private PodAccess() {}

    /** Throws {@link BadInput} if the pod would be open beyond loopback, or lacks its certificates. */
    public static void require(Config node, Map<String, String> environment) {
        if (!isSetUpBySwell(node, environment)) {
            return;
        }
        if (node.getString(ARTERY + "transport").equals("tls-tcp")) {
            requireCertificates(node);
        } else if (!ManagementSettings.isLoopback(ClusterPort.host(node))
                && !ClusterSettings.fromConfig(node).isPrivateNetwork()) {
            throw new BadInput(
                    List.of(
                            "any process that reaches this pod could join its cluster: turn on TLS between nodes with"
                                    + " include \"swell-tls.conf\", or set swell.cluster.private-network = true if only trusted processes can"));
        }
    }

    private static boolean isSetUpBySwell(Config node, Map<String, String> environment) {
        return (node.hasPath(PodDefaults.SELECTOR) || environment.containsKey(NodeMain.PLATFORM_CONFIG))
                && node.hasPath(DISCOVERY)
                && node.getString(DISCOVERY).equals("swell-pods");
    }

    /** Akka reads them only at the first connection, so the first pod would look healthy. */
    private static void requireCertificates(Config node) {
        if (!node.getString(ARTERY + "ssl.ssl-engine-provider").endsWith(".RotatingKeysSSLEngineProvider")) {
            return;
        }
        List<String> missing = Stream.of("ca-cert-file", "cert-file", "key-file")
                .map(key -> node.getString(ARTERY + "ssl.rotating-keys-engine." + key))
                .filter(file -> !Files.isReadable(Path.of(file)))
                .toList();
        if (!missing.isEmpty()) {
            throw new BadInput(List.of(
                    "this pod needs certificates for TLS between nodes, but cannot read " + String.join(", ", missing)
                            + ": mount a secret there, as docs/operate/security.md#on-kubernetes says"));
        }
    }
}
