package io.swell.http;

import static io.swell.http.TestNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.acme.Media;
import com.sun.net.httpserver.HttpServer;
import io.swell.Swell;
import io.swell.testsupport.Browser;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.ManualPage;
import io.swell.testsupport.Programs;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real clients send files to a replica on another node and get them back, directly and through nginx with the settings of the manual.
 * Both nodes have a heap of 128 MB. {@code -Ddownload.megabytes=1024} makes the download longer.
 */
class RealClientsIT {

    private static final Duration LONG = Duration.ofMinutes(3);
    private static final Optional<Path> NGINX = Programs.find("nginx");
    private static final Path CLIENTS = Path.of("src/test/resources/clients").toAbsolutePath();

    static final class Main {
        private Main() {}

        public static void main(String[] arguments) {
            Swell swell = Swell.node(TestNode.config(arguments[0]))
                    .service("shop", Media.class, replica -> new Media() {})
                    .start();
            System.out.println("url=" + swell.http().orElseThrow());
        }
    }

    @TempDir
    private static Path folder;

    private static final List<AutoCloseable> STARTED = new ArrayList<>();
    private static Path photo;
    private static HttpServer site;

    /** The port itself, and nginx if it is installed. */
    private static final List<URI> ENTRANCES = new ArrayList<>();

    private static @Nullable URI proxyOfHttp10;

    @BeforeAll
    static void start() throws Exception {
        byte[] noise = new byte[7_000_000];
        new Random(1).nextBytes(noise);
        photo = Files.write(folder.resolve("photo.png"), noise);
        site = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        site.start();
        STARTED.add(() -> site.stop(0));
        List<Integer> ports = FreePorts.several(4);
        ForkedJvm front = node("controller, handle", ports.get(0), ports.get(0));
        URI url = URI.create(front.awaitLine("the URL", LONG, line -> line.startsWith("url="))
                .substring(4));
        node("replica", ports.get(1), ports.get(0));
        ENTRANCES.add(url);
        assertThat(run("curl", "-fsS", "-X", "POST", url + "/shop/caller")).isZero();
        if (NGINX.isPresent()) {
            startNginx(url, ports.get(2), ports.get(3));
        }
    }

    private static ForkedJvm node(String roles, int port, int seed) {
        String config = """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s], shutdown-after-unsuccessful-join-seed-nodes = 5m }
                swell { cluster.state-folder = null, handle.request-timeout = 3m }
                swell.http { allowed-origins = ["%s"], max-buffered-size = 12MiB }
                """.formatted(port, seed, roles, siteUrl());
        ForkedJvm node = ForkedJvm.of(Main.class, config)
                .jvmFlags("-Xmx128m", "-XX:+ExitOnOutOfMemoryError")
                .start("node-" + port);
        STARTED.add(node);
        return node;
    }

    /** The second server has nginx's defaults. */
    private static void startNginx(URI node, int port, int defaultPort) throws Exception {
        String manual = new ManualPage("http.md")
                .block("nginx", "")
                .replace("127.0.0.1:8000", node.getAuthority())
                .replace("listen 8080", "listen 127.0.0.1:" + port);
        Path config = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off;
                  client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path cgi; uwsgi_temp_path cgi; scgi_temp_path cgi;
                  %s
                  server { listen 127.0.0.1:%d; location / { proxy_pass %s; } }
                }
                """.formatted(manual, defaultPort, node));
        Process nginx = new ProcessBuilder(
                        NGINX.orElseThrow().toString(),
                        "-p",
                        folder.toString(),
                        "-c",
                        config.toString(),
                        "-e",
                        "nginx.log")
                .start();
        STARTED.add(() -> nginx.destroyForcibly().waitFor());
        URI url = URI.create("http://127.0.0.1:" + port);
        eventually(() -> run("curl", "-fs", url + "/-/ready") == 0);
        ENTRANCES.add(url);
        proxyOfHttp10 = URI.create("http://127.0.0.1:" + defaultPort);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : STARTED) {
            started.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -fsS URL --data-binary @photo.png -o result",
                "curl -fsS URL -F file=@photo.png -o result",
                "python3 CLIENTS/upload.py URL photo.png result",
                "node CLIENTS/upload.mjs URL photo.png result"
            })
    void aFileComesBackUnchanged(String command) throws Exception {
        assumeTrue(run("bash", "-c", "command -v " + command.split(" ", 2)[0]) == 0, "needs its program");
        for (URI entrance : ENTRANCES) {
            Files.deleteIfExists(folder.resolve("result"));

            assertThat(run(Stream.of(command.split(" ", -1))
                            .map(word ->
                                    word.replace("URL", entrance + "/shop/echo").replace("CLIENTS", CLIENTS.toString()))
                            .toArray(String[]::new)))
                    .isZero();
            assertThat(Files.mismatch(photo, folder.resolve("result")))
                    .as("through %s", entrance)
                    .isEqualTo(-1);
        }
    }

    @Test
    void aFormInABrowserSavesTheFileUnderItsName(@TempDir Path profile) throws Exception {
        assumeTrue(Browser.isInstalled(), "needs Chromium");
        site.createContext("/", exchange -> {
            byte[] page = ("<!doctype html><form method=post enctype=multipart/form-data action=http://127.0.0.1:"
                            + exchange.getRequestURI().getPath().substring(1).replaceAll("\\D", "")
                            + "/shop/echo><input type=file name=file><button>Send</button></form>")
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        try (Browser browser = Browser.open(profile)) {
            for (URI entrance : ENTRANCES) {
                Path downloads = Files.createTempDirectory(folder, "downloads");
                browser.command(
                        "Page.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
                browser.visit(URI.create(siteUrl() + "/" + entrance.getPort()));
                browser.await(
                        "the form",
                        LONG,
                        "document.forms[0]?.action.includes(':" + entrance.getPort()
                                + "/') && document.readyState === 'complete'");
                String input = browser.command("Runtime.evaluate", Map.of("expression", "document.forms[0].file"))
                        .findValue("objectId")
                        .asText();
                browser.command("DOM.setFileInputFiles", Map.of("objectId", input, "files", List.of(photo.toString())));

                browser.click("Send");

                Path saved = downloads.resolve("photo.png");
                await().atMost(LONG).until(() -> Files.exists(saved) && Files.mismatch(photo, saved) == -1);
            }
        }
    }

    @Test
    void aDownloadMayBeLargerThanTheHeaps() throws Exception {
        int pieces = 16 * Integer.getInteger("download.megabytes", 160);
        HttpRequest request = HttpRequest.newBuilder(
                        ENTRANCES.get(ENTRANCES.size() - 1).resolve("/shop/download"))
                .POST(HttpRequest.BodyPublishers.ofString("[" + pieces + "]"))
                .build();
        try (InputStream body = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request, HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            byte[] expected = new byte[64 * 1_024];
            for (int number = 0; number < pieces; number++) {
                Arrays.fill(expected, (byte) number);
                assertThat(Arrays.mismatch(body.readNBytes(expected.length), expected))
                        .as("piece %d", number)
                        .isEqualTo(-1);
            }
            assertThat(body.read()).isEqualTo(-1);
        }
    }

    @Test
    void aFailedDownloadFailsAlsoThroughAProxyOfHttp10() throws Exception {
        assumeTrue(NGINX.isPresent(), "needs nginx");
        for (URI entrance : List.of(ENTRANCES.get(0), ENTRANCES.get(1), Objects.requireNonNull(proxyOfHttp10))) {
            assertThat(run("curl", "-fs", entrance + "/shop/download", "-d", "[40]", "-o", "result"))
                    .isZero();
            assertThat(folder.resolve("result")).hasSize(40 * 65_536);

            assertThat(run("curl", "-fs", entrance + "/shop/download", "-d", "[40, true]", "-o", "result"))
                    .as("through %s", entrance)
                    .isNotZero();
        }
    }

    private static String siteUrl() {
        return "http://127.0.0.1:" + site.getAddress().getPort();
    }

    private static int run(String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        Process process = builder.start();
        System.out.print(new String(process.getInputStream().readAllBytes(), UTF_8));
        return process.waitFor();
    }
}
