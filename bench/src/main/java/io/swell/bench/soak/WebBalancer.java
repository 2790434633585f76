package io.swell.bench.soak;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.soak.Journal.Note;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stands for the platform's load balancer, since the port that a pool of processes shares would close with each killed controller. Like
 * a Kubernetes Service, it probes readiness once a second and chooses a node at random. It repeats no request that a node has received.
 */
final class WebBalancer {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final int MOST_MISSED_PROBES = 3;

    /** As long as a call of a service may take. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Journal journal;
    private final Map<Note, Integer> missedProbes = new HashMap<>();
    private volatile List<Note> ready = List.of();

    WebBalancer(Journal journal) {
        this.journal = journal;
        Thread prober = new Thread(
                () -> {
                    while (true) {
                        probeAll();
                        Rig.sleep(Duration.ofSeconds(1));
                    }
                },
                "web-probes");
        prober.setDaemon(true);
        prober.start();
        Rig.await("a ready web server", () -> !ready.isEmpty());
    }

    private void probeAll() {
        List<Note> found = new ArrayList<>();
        for (Note server : journal.read(Journal.Event.WEB_PORT)) {
            if (ProcessHandle.of(server.pid()).isPresent()) {
                int missed = isReady(server) ? 0 : missedProbes.getOrDefault(server, MOST_MISSED_PROBES) + 1;
                missedProbes.put(server, missed);
                if (missed < MOST_MISSED_PROBES) {
                    found.add(server);
                }
            }
        }
        ready = found;
    }

    private boolean isReady(Note server) {
        try {
            return http.send(request(server, "/readyz", PROBE_TIMEOUT).build(), BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException | InterruptedException _) {
            return false;
        }
    }

    private static HttpRequest.Builder request(Note server, String path, Duration timeout) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.subject() + path))
                .timeout(timeout);
    }

    /** Makes the newest server leak its connections, and returns its name. */
    String leakConnections() throws IOException, InterruptedException {
        List<Note> servers = ready;
        Note server = servers.getLast();
        HttpRequest leak =
                request(server, "/leak", TIMEOUT).POST(BodyPublishers.noBody()).build();
        BenchFailure.unless(http.send(leak, BodyHandlers.discarding()).statusCode() == 200, "cannot leak connections");
        return SoakWeb.name(server.pid());
    }

    /** Returns the body of the response. A failure names the server as {@link SoakWeb#name} does. */
    String post(long call) throws IOException, InterruptedException {
        List<Note> servers = new ArrayList<>(ready);
        Collections.shuffle(servers);
        for (Note server : servers) {
            try {
                HttpResponse<String> response = http.send(
                        request(server, "/orders/" + call, TIMEOUT)
                                .POST(BodyPublishers.noBody())
                                .build(),
                        BodyHandlers.ofString());
                return response.statusCode() == 200 ? response.body() : "status " + response.statusCode();
            } catch (ConnectException _) {
                Soak.log(SoakWeb.name(server.pid()) + " refuses connections");
            } catch (IOException e) {
                throw new IOException(SoakWeb.name(server.pid()) + ": " + e, e);
            }
        }
        throw new IOException("no web server is ready");
    }
}
