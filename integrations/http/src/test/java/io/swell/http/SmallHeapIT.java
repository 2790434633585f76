package io.swell.http;

import static io.swell.http.Client.headFor;
import static io.swell.http.Client.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.testsupport.ForkedJvm;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node with a heap of 96 MB gets bad input and large uploads, while another caller goes on calling. */
class SmallHeapIT {

    private static final Duration LONG = Duration.ofMinutes(2);

    /** Just below the largest body that this heap allows. */
    private static final int LARGE = 4_000_000;

    private static final String FORM = "Content-Type: multipart/form-data; boundary=b";

    static final class Main {
        private Main() {}

        public static void main(String[] arguments) {
            System.out.println("url="
                    + TestNode.start("swell.http.client-timeout = 5s, swell.handle.request-timeout = 2m\n"
                                    + String.join("\n", arguments))
                            .url());
        }
    }

    @Test
    void badInputGetsAStatusAndOneLineWhileOthersAreServed() throws Exception {
        servesOthersDuring(url -> {
            List<Callable<Integer>> bad = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                bad.add(() -> problem(url, "/shop/buy", "{\"item\": tea}", 400));
                bad.add(() -> problem(url, "/shop/buy", "{\"item\": \"tea\", \"count\": 1, \"colour\": 1}", 400));
                bad.add(() -> problem(url, "/shop/buy", "[".repeat(LARGE), 400));
                bad.add(() -> problem(url, "/shop/buy", "[" + "{},".repeat(LARGE / 3) + "{}]", 400));
                bad.add(() -> problem(url, "/shop/count", "[[" + "[],".repeat(LARGE / 3) + "[]], 1, 1, true]", 400));
                bad.add(() -> problem(url, "/shop/text", "1".repeat(LARGE), 400));
                bad.add(() -> problem(url, "/shop/echo", " ".repeat(30_000_000), 413));
                bad.add(() -> problem(url, "/shop/echo", part("a.png", "").repeat(LARGE / 100) + "--b--", 413, FORM));
                bad.add(() -> problem(url, "/shop/echo", part("a.png", "x".repeat(LARGE)), 400, FORM));
                bad.add(() -> problem(url, "/shop/echo", "--b\r\n" + "x".repeat(LARGE) + "\r\n--b--", 400, FORM));
                bad.add(() -> problem(url, "/shop/echo", part("../a.png", "x") + "--b--", 400, FORM));
                bad.add(() -> problem(url, "/shop/echo", part("a\r\nb.png", "x") + "--b--", 400, FORM));
                bad.add(() -> endlessPart(url));
            }
            bad.add(() -> tooSlow(url));
            bad.add(() -> unread(url, 200, 1_000_000));
            return bad;
        });
    }

    @Test
    void uploadsOfThreeTimesTheHeapAreAllAnsweredWhileOthersAreServed() throws Exception {
        int letters = 2_000_000;
        byte[] plain = ('"' + "x".repeat(letters) + '"').getBytes(UTF_8);
        byte[] packed = new Gzip().add(List.of(plain), true);
        servesOthersDuring(url -> IntStream.range(0, 150)
                .<Callable<Integer>>mapToObj(i -> () -> {
                    try (Client client = new Client(url)) {
                        switch (i % 3) {
                            case 0 ->
                                client.send(headFor("/shop/length", plain.length))
                                        .send(plain);
                            case 1 ->
                                client.send(headFor("/shop/length", packed.length, "Content-Encoding: gzip"))
                                        .send(packed);
                            default ->
                                client.send(Client.head("POST", "/shop/length", "Transfer-Encoding: chunked"))
                                        .send(Integer.toHexString(plain.length) + "\r\n")
                                        .send(plain)
                                        .send("\r\n0\r\n\r\n");
                        }
                        assertThat(client.read().result().asInt()).isEqualTo(letters);
                        return i;
                    }
                })
                .toList());
    }

    /** They may take three eighths of this heap, so a second copy of each would not fit. */
    @Test
    void unreadResponsesAreKeptOnlyOnce() throws Exception {
        servesOthersDuring(
                url -> List.of(() -> unread(url, 20, LARGE)),
                "swell.http { max-buffered-size = 12MiB, client-timeout = 2m }");
    }

    private static void servesOthersDuring(Function<URI, List<Callable<Integer>>> clients, String... settings)
            throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ForkedJvm node = ForkedJvm.of(Main.class, settings)
                .jvmFlags("-Xmx96m", "-XX:+ExitOnOutOfMemoryError")
                .start("node")) {
            URI url = URI.create(node.awaitLine("the URL", LONG, line -> line.startsWith("url="))
                    .substring(4));
            AtomicBoolean isOver = new AtomicBoolean();
            Future<Integer> served = threads.submit(() -> callUntil(isOver, url));

            for (Future<Integer> each : threads.invokeAll(clients.apply(url), LONG.toSeconds(), SECONDS)) {
                assertThat(each).as(node::tail).succeedsWithin(LONG);
            }
            isOver.set(true);

            assertThat(served.get(LONG.toSeconds(), SECONDS)).isPositive();
            assertThat(node.output().all()).noneMatch(line -> line.contains("ERROR") || line.contains("OutOfMemory"));
        } finally {
            threads.shutdownNow();
        }
    }

    private static int callUntil(AtomicBoolean isOver, URI url) throws IOException {
        int calls = 0;
        try (Client client = new Client(url)) {
            for (; !isOver.get(); calls++) {
                assertThat(client.post("/shop/echo", "\"good\"").result().asText())
                        .isEqualTo("good");
            }
        }
        return calls;
    }

    private static String part(String fileName, String content) {
        return "--b\r\nContent-Disposition: form-data; name=text; filename=\"" + fileName + "\"\r\n\r\n" + content
                + "\r\n";
    }

    private static int endlessPart(URI url) throws IOException {
        try (Client client = new Client(url)) {
            String part = part("a.png", "");
            client.send(Client.head("POST", "/shop/echo", FORM, "Transfer-Encoding: chunked"))
                    .send(Integer.toHexString(part.length()) + "\r\n" + part + "\r\n");
            for (int i = 0; i < 100; i++) {
                client.send("10000\r\n" + "x".repeat(0x10000) + "\r\n");
            }
            return client.read().isProblem(413, "at most").status();
        }
    }

    /** Sends it again while the other bodies take the memory, or if a busy machine has made it miss the client timeout. */
    private static int problem(URI url, String path, String body, int status, String... headers) {
        byte[] bytes = request(path, body, headers).getBytes(UTF_8);
        await().atMost(LONG)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(
                        Duration.ofMillis(200 + ThreadLocalRandom.current().nextInt(400)))
                .until(() -> {
                    try (Client client = new Client(url)) {
                        Client.Response response = client.send(bytes).read();
                        assertThat(response.body().length()).isLessThan(500);
                        return response.isProblem(
                                                response.status() == 503 || response.status() == 408
                                                        ? response.status()
                                                        : status)
                                        .status()
                                == status;
                    } catch (EOFException closedAsIdle) {
                        return false;
                    }
                });
        return status;
    }

    /** Together they announce 2 GB. */
    private static int tooSlow(URI url) throws IOException {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            clients.add(new Client(url).send(headFor("/shop/echo", LARGE, "Cookie: " + "a".repeat(15_000))));
        }
        for (Client client : clients) {
            try (client) {
                client.read().isProblem(408, "too slowly");
            }
        }
        return clients.size();
    }

    /** Asks for many responses, and reads only the heads. */
    private static int unread(URI url, int responses, int bytes) throws IOException {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < responses; i++) {
            clients.add(new Client(url));
            assertThat(clients.get(i)
                            .send(request("/shop/text", Integer.toString(bytes)))
                            .readHead()
                            .status())
                    .isIn(200, 503);
        }
        for (Client client : clients) {
            client.close();
        }
        return clients.size();
    }
}
