package io.swell.cli.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * A stand-in for the Kubernetes API server that answers only the requests with which nodes find each other and list their pool. It takes only TLS 1.3.
 */
final class ApiServer implements AutoCloseable {

    /** A running pod. */
    record Pod(String name, String address, Map<String, String> labels) {}

    private static final String TOKEN = "token-of-the-service-account";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, ?> DEPLOYMENT = Map.of(
            "metadata",
            Map.of("name", "swell-node"),
            "spec",
            Map.of(
                    "replicas",
                    1,
                    "template",
                    Map.of("spec", Map.of("terminationGracePeriodSeconds", 170)),
                    "selector",
                    Map.of("matchLabels", Map.of("app.kubernetes.io/component", "node"))));

    private final Collection<Pod> pods = new ConcurrentLinkedQueue<>();
    private final Path folder;
    private final HttpsServer server;

    /**
     * @param folder with {@code tls.key}, {@code tls.crt} and {@code ca.crt}; also gets the files that are mounted into
     *     each pod
     */
    ApiServer(Path folder) throws IOException, GeneralSecurityException {
        this.folder = folder;
        Files.writeString(folder.resolve("token"), TOKEN);
        Files.writeString(folder.resolve("namespace"), "swell");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context(folder)) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setProtocols(new String[] {"TLSv1.3"});
                connection.setSSLParameters(parameters);
            }
        });
        server.createContext("/", this::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    void add(Pod pod) {
        pods.add(pod);
    }

    void remove(String address) {
        pods.removeIf(pod -> pod.address().equals(address));
    }

    /** System properties with the paths of the files that Kubernetes mounts at a fixed place. */
    Stream<String> systemProperties() {
        return Stream.of(
                "-Dakka.discovery.swell-pods.service-account=" + folder,
                "-Dswell.node-pools.general.kubernetes.service-account=" + folder);
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean isAllowed =
                ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
        String query = exchange.getRequestURI().getQuery();
        Map<String, ?> found = switch (exchange.getRequestURI().getPath()) {
            case "/api/v1/namespaces/swell/pods" -> list(query.replaceAll("labelSelector=|&.*", ""));
            case "/apis/apps/v1/namespaces/swell/deployments/swell-node" -> DEPLOYMENT;
            case "/apis/autoscaling/v2/namespaces/swell/horizontalpodautoscalers" -> Map.of("items", List.of());
            default -> Map.of();
        };
        boolean isKnown = !found.isEmpty();
        byte[] body = JSON.writeValueAsBytes(isAllowed && isKnown ? found : Map.of("kind", "Status"));
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(isAllowed ? isKnown ? 200 : 404 : 403, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Map<String, ?> list(String selector) {
        List<Map.Entry<String, String>> labels = Stream.of(selector.split(",", -1))
                .map(label -> label.split("=", 2))
                .map(label -> Map.entry(label[0], label[1]))
                .toList();
        return Map.of(
                "kind",
                "PodList",
                "items",
                pods.stream()
                        .filter(pod -> pod.labels().entrySet().containsAll(labels))
                        .map(ApiServer::view)
                        .toList());
    }

    private static Map<String, ?> view(Pod pod) {
        return Map.of(
                "metadata",
                Map.of(
                        "name",
                        pod.name(),
                        "labels",
                        pod.labels(),
                        "ownerReferences",
                        List.of(Map.of("name", "swell-node-first"))),
                "spec",
                Map.of("containers", List.of(Map.of("name", "swell"))),
                "status",
                Map.of(
                        "phase",
                        "Running",
                        "podIP",
                        pod.address(),
                        "containerStatuses",
                        List.of(Map.of("name", "swell", "state", Map.of("running", Map.of())))));
    }

    private static SSLContext context(Path folder) throws IOException, GeneralSecurityException {
        String key = Files.readString(folder.resolve("tls.key")).replaceAll("-----[A-Z ]+-----|\\s", "");
        Certificate certificate;
        try (InputStream in = Files.newInputStream(folder.resolve("tls.crt"))) {
            certificate = CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "server",
                KeyFactory.getInstance("RSA")
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key))),
                new char[0],
                new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
