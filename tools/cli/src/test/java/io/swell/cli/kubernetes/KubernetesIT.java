package io.swell.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.cli.command.RootCommand;
import io.swell.testsupport.ForkedJvm;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes that are started like the pods of {@code deploy/kubernetes}, with its configuration. Each has a loopback
 * address of its own, so all can use the same ports.
 */
class KubernetesIT {

    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    /** Not the first loopback addresses, which other programs use. */
    private static final String NETWORK = "127.0.25.";

    @TempDir
    private Path folder;

    private final List<ForkedJvm> jvms = new ArrayList<>();
    private ApiServer api;

    @BeforeEach
    void startApi() throws Exception {
        Process certificates = new ProcessBuilder(
                        "bash",
                        "../../deploy/certificates",
                        folder.resolve("api").toString(),
                        "127.0.0.1")
                .inheritIO()
                .start();
        assertThat(certificates.waitFor()).isZero();
        api = new ApiServer(folder.resolve("api"));
        Files.createFile(
                folder.resolve("tokens"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(folder.resolve("tokens"), "viewer prometheus " + TOKEN + "\n");
        Files.copy(folder.resolve("tokens"), folder.resolve("callers"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(folder.resolve("callers"), "caller shop " + TOKEN + "\n");
    }

    @AfterEach
    void stop() {
        jvms.forEach(ForkedJvm::close);
        api.close();
    }

    @Test
    void podsFindEachOtherAndNewControllersFindTheRemainingNodes() throws Exception {
        ForkedJvm node = start(1, "node");
        List<ForkedJvm> controllers = startControllers(2);
        node.awaitLine("Replica takes requests. replica=sample", LONG);

        for (int pod = 1; pod <= 4; pod++) {
            String address = NETWORK + pod;
            awaitThat(() -> assertThat(get(address, "/ready").statusCode()).isEqualTo(200));
            assertThat(get(address, "/alive").statusCode()).isEqualTo(200);
        }
        awaitThat(() -> assertThat(nodesWanted(2, 3, 4)).containsExactly("swell_nodes_wanted{pool=\"general\"} 1.0"));
        awaitThat(() -> assertThat(get(NETWORK + 2, "/deployments").body())
                .containsPattern("\"id\":\"node-1\"[^}]*\"state\":\"open\"")
                .doesNotContainPattern("\"troubles\":\\[\""));

        controllers.forEach(ForkedJvm::terminate);
        for (int pod = 2; pod <= 4; pod++) {
            api.remove(NETWORK + pod);
            controllers.get(pod - 2).awaitExit(LONG);
        }
        int before = node.output().position();
        startControllers(5);

        node.output().awaitFrom(before, "a new controller", LONG, line -> line.contains("Node has a new controller"));
        awaitThat(() -> assertThat(nodesWanted(5, 6, 7)).hasSize(1));
        assertThat(callSample(NETWORK + 1).statusCode()).isEqualTo(200);
        assertThat(node.output().all()).noneMatch(line -> line.contains("Replica stopped"));
    }

    private static void awaitThat(ThrowingRunnable check) {
        await().atMost(LONG).ignoreExceptions().untilAsserted(check);
    }

    /** The metric for a node autoscaler; only the pod with the controller has it. */
    private static List<String> nodesWanted(int... pods) throws IOException, InterruptedException {
        List<String> shown = new ArrayList<>();
        for (int pod : pods) {
            get(NETWORK + pod, "/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("swell_nodes_wanted"))
                    .forEach(shown::add);
        }
        return shown;
    }

    private List<ForkedJvm> startControllers(int first) throws IOException {
        List<ForkedJvm> started = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            started.add(start(first + i, "controller"));
        }
        return started;
    }

    private ForkedJvm start(int number, String component) throws IOException {
        String address = NETWORK + number;
        String name = component + "-" + number;
        api.add(new ApiServer.Pod(
                name,
                address,
                Map.of(
                        "pod-template-hash", "first",
                        "app.kubernetes.io/name", "swell",
                        "app.kubernetes.io/component", component,
                        "app.kubernetes.io/part-of", "swell")));
        ForkedJvm jvm = ForkedJvm.of(RootCommand.class, "node", "--config", "../../deploy/kubernetes/application.conf")
                .environment("SWELL_PLATFORM_CONFIG", "../../deploy/kubernetes/platform.conf")
                .environment("POD_ROLE", component.equals("node") ? "replica" : "controller")
                .environment("SERVE_CALLERS", Boolean.toString(component.equals("node")))
                .environment("POD_IP", address)
                .environment("SWELL_POOL", component.equals("node") ? "general" : "")
                .environment("SERVE_HTTP", Boolean.toString(component.equals("node")))
                .environment("SWELL_NODE_ID", name)
                .environment("KUBERNETES_SERVICE_HOST", "127.0.0.1")
                .environment("KUBERNETES_SERVICE_PORT", Integer.toString(api.port()))
                .jvmFlags(Stream.concat(
                                api.systemProperties(),
                                Stream.of(
                                        "-Dswell.replica-host.resources.cpu=2",
                                        "-Dswell.replica-host.resources.memory=1300MiB",
                                        "-Dswell.cluster.state-folder=" + volume(number),
                                        "-Dakka.remote.artery.ssl.rotating-keys-engine.secret-mount-point="
                                                + folder.resolve("api"),
                                        "-Dswell.http.host=" + address,
                                        "-Dswell.http.token-file=" + folder.resolve("callers"),
                                        "-Dswell.management.host=" + address,
                                        "-Dswell.management.token-file=" + folder.resolve("tokens")))
                        .toArray(String[]::new))
                .start(name);
        jvms.add(jvm);
        return jvm;
    }

    /** The volume of a pod. A new controller pod gets the volume of the one it replaces. */
    private Path volume(int pod) {
        return folder.resolve("volume-" + pod % 3);
    }

    private static HttpResponse<String> callSample(String address) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":8000/sample"))
                .header("Authorization", "Bearer " + TOKEN)
                .POST(HttpRequest.BodyPublishers.ofString("{\"serviceMicros\": 1}"))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(String address, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":25580" + path))
                .header("Authorization", "Bearer " + TOKEN)
                .timeout(Duration.ofSeconds(20))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }
}
