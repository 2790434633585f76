package io.swell.http;

import static com.acme.Shop.Local.probe;
import static io.swell.http.Client.head;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.config.InvalidConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessIT {

    private static final String CALLER = "c".repeat(32);
    private static final String OPERATOR = "o".repeat(32);

    @TempDir
    private Path folder;

    @Test
    void eachPortAcceptsOnlyItsOwnTokens() throws Exception {
        try (TestNode node =
                TestNode.start("""
                swell.http.token-file = "%s"
                swell.management { enabled = true, port = 0, token-file = "%s" }
                """.formatted(tokens("caller shop " + CALLER), tokens("operator anna " + OPERATOR)))) {
            assertThat(node.post("/shop/echo", "\"a\"", "authorization: bearer " + CALLER, "Host: shop.example")
                            .status())
                    .isEqualTo(200);
            assertThat(node.post("/shop/echo", "\"a\"").isProblem(401, "Bearer").header("WWW-Authenticate"))
                    .isEqualTo("Bearer");
            node.post("/shop/echo", "\"a\"", "Authorization: Bearer " + OPERATOR)
                    .isProblem(401, "token-file");
            node.post("/unknown", "").isProblem(401, "Bearer");
            assertThat(node.ask(head("GET", "/-/ready")).status()).isEqualTo(200);

            try (Client operators = new Client(node.swell()
                    .management()
                    .orElseThrow()
                    .toCompletableFuture()
                    .get(45, TimeUnit.SECONDS))) {
                assertThat(operators
                                .send(head("GET", "/deployments", "Authorization: Bearer " + CALLER))
                                .read()
                                .status())
                        .isEqualTo(401);
            }
        }
    }

    @Test
    void aTokenForOneDeploymentCallsAndSeesNoOther() throws Exception {
        String bearer = "Authorization: Bearer " + CALLER;
        String basic = "Authorization: Basic " + Base64.getEncoder().encodeToString((":" + CALLER).getBytes(UTF_8));
        try (TestNode node = TestNode.start("swell.deployments.other.http = true, swell.http.token-file = \""
                + tokens("caller web " + CALLER + " shop") + "\"")) {
            node.post("/shop/echo", "\"a\"", bearer).result();
            node.post("/other/echo", "\"a\"", bearer).isProblem(403, "only shop");
            node.post("/othor/echo", "\"a\"", bearer).isProblem(403, "only shop");
            assertThat(node.ask(head("GET", "/openapi.json", bearer)).body())
                    .contains("/shop/echo")
                    .doesNotContain("/other/");

            assertThat(node.ask(head("GET", "/")).isProblem(401).header("WWW-Authenticate"))
                    .startsWith("Basic");
            assertThat(node.ask(head("GET", "/", basic)).body())
                    .contains("/shop/echo", "Bearer $TOKEN")
                    .doesNotContain("/other/", CALLER);
            node.post("/shop/echo", "\"a\"", basic).isProblem(401, "Bearer");
        }
    }

    @Test
    void aStreamEndsWhenItsTokenIsRemoved() throws Exception {
        Path file = tokens("caller shop " + CALLER);
        try (TestNode node = TestNode.start("swell.http.token-file = \"" + file + "\"");
                Client client = node.connect()) {
            client.send(Client.request(
                    "/shop/count", "[\"revoked\", 1000000000, 100, false]", "Authorization: Bearer " + CALLER));
            assertThat(client.readHead().status()).isEqualTo(200);

            Files.writeString(file, "caller shop " + "n".repeat(32));

            assertThat(probe("revoked").cancelled.get(45, TimeUnit.SECONDS)).isTrue();
            assertThat(client.rest()).contains("\"status\":401");
        }
    }

    @Test
    void namesAFileThatCannotBeUsed() throws IOException {
        Path operators = tokens("operator anna " + OPERATOR);

        assertThatThrownBy(() -> TestNode.check("swell.http.token-file = \"" + operators + "\""))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContainingAll("swell.http.token-file", "lines of caller")
                .hasMessageNotContaining(OPERATOR);
        assertThatThrownBy(() -> TestNode.check(tls(folder.resolve("missing"))))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContainingAll("swell.http.tls", "missing");
    }

    @Test
    void servesHttpsAndTakesARenewedCertificate() throws Exception {
        Path first = certificates("first");
        Path second = certificates("second");
        try (TestNode node = TestNode.start(tls(first))) {
            assertThat(node.url()).hasScheme("https");
            assertThat(echoTrusting(first, node)).isEqualTo("\"a\"\n");
            assertThatThrownBy(() -> echoTrusting(second, node)).isInstanceOf(SSLException.class);

            Files.writeString(first.resolve("tls.key"), "half a file");
            assertThat(echoTrusting(first, node)).isEqualTo("\"a\"\n");

            Files.write(first.resolve("tls.crt"), Files.readAllBytes(second.resolve("tls.crt")));
            Files.write(first.resolve("tls.key"), Files.readAllBytes(second.resolve("tls.key")));
            assertThat(echoTrusting(second, node)).isEqualTo("\"a\"\n");
        }
    }

    private Path tokens(String line) throws IOException {
        Path file = Files.createTempFile(
                folder,
                "tokens",
                "",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, line);
    }

    private static String tls(Path files) {
        return "swell.http.tls { certificate-file = \"%s/tls.crt\", key-file = \"%s/tls.key\" }"
                .formatted(files, files);
    }

    private Path certificates(String name) throws Exception {
        Path files = folder.resolve(name);
        Process script = new ProcessBuilder("bash", "../../deploy/certificates", files.toString(), "127.0.0.1").start();
        assertThat(script.waitFor()).isZero();
        return files;
    }

    private static String echoTrusting(Path files, TestNode node) throws Exception {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        try (InputStream pem = Files.newInputStream(files.resolve("ca.crt"))) {
            authorities.setCertificateEntry(
                    "test", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpRequest request = HttpRequest.newBuilder(node.url().resolve("/shop/echo"))
                .POST(HttpRequest.BodyPublishers.ofString("\"a\""))
                .build();
        return HttpClient.newBuilder()
                .sslContext(tls)
                .build()
                .send(request, BodyHandlers.ofString())
                .body();
    }
}
