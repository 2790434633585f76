package io.swell.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to the Kubernetes API server as a service account. */
final class ApiClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Names Swell as the owner of the fields that it writes, as in a conflict that Helm or kubectl reports. */
    private static final String FIELD_MANAGER = "swell";

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final URI server;
    private final Path token;
    private final HttpClient http;

    /** @param account folder with the files {@code token} and, for HTTPS, {@code ca.crt} */
    ApiClient(URI server, Path account) throws IOException {
        this.server = server;
        this.token = account.resolve("token");
        // With HTTP/2, Java 17 fails the requests that are open when the API server asks clients to reconnect.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(TIMEOUT);
        if (server.getScheme().equals("https")) {
            builder.sslContext(trusting(account.resolve("ca.crt")));
        }
        this.http = builder.build();
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return JSON.readTree(successful(send(request(path).GET())).body());
    }

    /** Replaces an object. False if it has changed since the {@code resourceVersion} in the new one. */
    boolean replace(String path, Object object) throws IOException, InterruptedException {
        return write("PUT", "application/json", path, object, CONFLICT);
    }

    /** Changes some fields of an object; null removes one. Does nothing if the object is gone. */
    void patch(String path, Object changes) throws IOException, InterruptedException {
        write("PATCH", "application/merge-patch+json", path, changes, NOT_FOUND);
    }

    private boolean write(String method, String type, String path, Object body, int expectedRefusal)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(request(path + "?fieldManager=" + FIELD_MANAGER)
                .header("Content-Type", type)
                .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))));
        if (response.statusCode() == expectedRefusal) {
            return false;
        }
        successful(response);
        return true;
    }

    /** Reads the token each time, since the kubelet replaces it before it expires. */
    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(server.resolve(path))
                .timeout(TIMEOUT)
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + Files.readString(token).strip());
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new IOException("no answer from the Kubernetes API server at " + server + ": " + e);
        }
    }

    private static HttpResponse<byte[]> successful(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() / 100 == 2) {
            return response;
        }
        String cause = response.request().method() + " " + response.uri().getPath();
        try {
            cause = JSON.readTree(response.body()).path("message").asText(cause);
        } catch (JsonProcessingException e) {
            // A proxy in front of the API server answers with a page of its own.
        }
        throw new IOException("Kubernetes answered " + response.statusCode() + ": " + cause);
    }

    private static SSLContext trusting(Path authorities) throws IOException {
        try (InputStream in = Files.newInputStream(authorities)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(authorities + " must hold certificates: " + e.getMessage());
        }
    }
}
