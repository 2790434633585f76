package io.swell.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to the Kubernetes API server as a service account. */
final class ApiClient {

    /** For a whole answer. Before Java 26, a request's own timeout ends with the headers (JDK-8208693). */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int LONGEST_RETRY_AFTER_SECONDS = 60;

    /** Names Swell as the owner of the fields that it writes, as in a conflict that Helm or kubectl reports. */
    static final String FIELD_MANAGER = "swell";

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final URI server;
    private final Path token;
    private final HttpClient http;
    private final Duration timeout;
    private final LongSupplier nanos;
    private volatile long retryNanos;

    /** @param account folder with the files {@code token} and, for HTTPS, {@code ca.crt} */
    ApiClient(URI server, Path account) throws IOException {
        this(server, account, TIMEOUT, System::nanoTime);
    }

    ApiClient(URI server, Path account, Duration timeout, LongSupplier nanos) throws IOException {
        this.timeout = timeout;
        this.nanos = nanos;
        this.retryNanos = nanos.getAsLong();
        this.server = server;
        this.token = account.resolve("token");
        // With HTTP/1.1, a connection that breaks or hangs fails only one request.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(TIMEOUT.dividedBy(2));
        if (server.getScheme().equals("https")) {
            builder.sslContext(trusting(account.resolve("ca.crt")));
        }
        this.http = builder.build();
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return read(successful(send(request(path).GET())));
    }

    private static JsonNode read(HttpResponse<byte[]> response) throws IOException {
        InputStream body = new ByteArrayInputStream(response.body());
        boolean isCompressed = response.headers().allValues("Content-Encoding").contains("gzip");
        return JSON.readTree(isCompressed ? new GZIPInputStream(body) : body);
    }

    /** Replaces an object. False if it has changed since the {@code resourceVersion} in the new one. */
    boolean replace(String path, Object object) throws IOException, InterruptedException {
        return isAccepted(write("PUT", "application/json", path, object));
    }

    /**
     * Changes some fields of an object; null removes one. Does nothing if the object is gone.
     *
     * @return false if it has changed since the {@code resourceVersion} among the changes
     */
    boolean patch(String path, Object changes) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = write("PATCH", "application/merge-patch+json", path, changes);
        return response.statusCode() == NOT_FOUND || isAccepted(response);
    }

    private HttpResponse<byte[]> write(String method, String type, String path, Object body)
            throws IOException, InterruptedException {
        return send(request(path + "?fieldManager=" + FIELD_MANAGER)
                .header("Content-Type", type)
                .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))));
    }

    private static boolean isAccepted(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() == CONFLICT) {
            return false;
        }
        successful(response);
        return true;
    }

    /** Reads the token each time, since the kubelet replaces it before it expires. */
    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(server.resolve(path))
                .header("Accept-Encoding", "gzip")
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + Files.readString(token).strip());
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        if (nanos.getAsLong() - retryNanos < 0) {
            throw new IOException("the Kubernetes API server is overloaded, and has asked for a pause");
        }
        Future<HttpResponse<byte[]>> answer = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        String failure = "no answer from the Kubernetes API server at " + server;
        try {
            HttpResponse<byte[]> response = answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            response.headers()
                    .firstValue("Retry-After")
                    .filter(seconds -> seconds.matches("\\d{1,9}"))
                    .map(seconds -> Math.min(LONGEST_RETRY_AFTER_SECONDS, Integer.parseInt(seconds)))
                    .ifPresent(seconds -> retryNanos = nanos.getAsLong() + TimeUnit.SECONDS.toNanos(seconds));
            return response;
        } catch (ExecutionException e) {
            throw new IOException(failure + ": " + e.getCause());
        } catch (TimeoutException _) {
            throw new IOException(failure + " within " + timeout.toSeconds() + " s");
        } finally {
            if (!answer.isDone()) {
                answer.cancel(true); // closes its connection
            }
        }
    }

    private static HttpResponse<byte[]> successful(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() / 100 == 2) {
            return response;
        }
        String cause = response.request().method() + " " + response.uri().getPath();
        try {
            cause = read(response).path("message").asText(cause);
        } catch (JsonProcessingException _) {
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
