package io.swell.http;

import static com.acme.Shop.Local.probe;
import static io.swell.http.Client.head;
import static io.swell.http.Client.headFor;
import static io.swell.http.Client.request;
import static io.swell.http.TestNode.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.swell.http.Client.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with the default limits. */
class CallsTest {

    private static final String EVENTS = "Accept: text/event-stream";
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start("""
                swell.deployments {
                  private {}
                  switched {}
                  broken { http = true }
                  narrow { http = true, max-ongoing-requests = 1, max-queued-requests = 1 }
                  keyed { http = true, replicas = 4 }
                  asleep { http = true, autoscaling { min-replicas = 0, max-replicas = 1 } }
                }
                """);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Type: application/json",
                "content-type: Application/JSON; charset=\"UTF-8\"",
                "Content-Type: application/x-www-form-urlencoded",
                "Content-Type: text/plain;charset=UTF-8",
                "Content-Type: application/vnd.shop+json",
                "Connection: Upgrade\r\nUpgrade: h2c",
                "Host: 127.0.0.1:8000",
                "Host: [::1]:8000"
            })
    void callsAMethodAsCommonClientsDo(String header) throws IOException {
        Response response = node.post("/shop/buy", "{\"item\": \"Tee & 100% 茶\", \"count\": 2}", header);

        assertThat(response.body()).isEqualTo("{\"item\":\"Tee & 100% 茶\",\"count\":2}\n");
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/shop/echo/", "/shop/echo?x=1", "/%73hop/echo", "http://localhost/shop/echo"})
    void acceptsOtherSpellingsOfAPath(String path) throws IOException {
        assertThat(node.post(path, "\"a\"").result().asText()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1,'',;charset=latin1", "UTF-8,\uFEFF,''", "UTF-16,'',; charset=utf-16"})
    void readsOtherCharsets(Charset charset, String mark, String parameter) throws IOException {
        byte[] body = (mark + "\"Größe\"").getBytes(charset);

        assertThat(post(body, "Content-Type: application/json" + parameter)
                        .result()
                        .asText())
                .isEqualTo("Größe");
    }

    @Test
    void refusesBytesThatAreNotOfTheCharset() throws IOException {
        post("\"Größe\"".getBytes(ISO_8859_1)).isProblem(400, "not valid UTF-8");
        post("\"a\"".getBytes(UTF_16), "Content-Type: application/json").isProblem(400, "not valid UTF-8");
        assertThat(node.post("/shop/echo", "\"\uFFFD\"").result().asText()).isEqualTo("\uFFFD");
    }

    @Test
    void decompressesGzipUpToTheLimitOfAnyBody() throws IOException {
        String text = "tide ".repeat(10_000);

        assertThat(post(gzip('"' + text + '"'), "Content-Encoding: gzip")
                        .result()
                        .asText())
                .isEqualTo(text);
        post(gzip(" ".repeat(9 << 20)), "Content-Encoding: gzip").isProblem(413, "max-request-size");
        post("\"plain\"".getBytes(UTF_8), "Content-Encoding: gzip").isProblem(400, "not valid gzip");
    }

    @Test
    void readsChunksAfterItHasSaidContinue() throws IOException {
        try (Client client = node.connect()) {
            client.send(head("POST", "/shop/echo", "Transfer-Encoding: chunked", "Expect: 100-continue"));
            assertThat(client.readHead().status()).isEqualTo(100);

            Response response = client.send("2\r\n\"a\r\n2\r\nb\"\r\n0\r\n\r\n").read();

            assertThat(response.result().asText()).isEqualTo("ab");
        }
    }

    @Test
    void refusesTooMuchWhetherOrNotTheClientWaitsToSendIt() throws IOException {
        node.ask(headFor("/shop/echo", 1L << 40, "Expect: 100-continue")).isProblem(413, "8388608 bytes");
        post(new byte[20 << 20]).isProblem(413, "8388608 bytes");
    }

    @Test
    void carriesBodiesOfMegabytesBothWays() throws IOException {
        String text = "0123456789".repeat(400_000);

        assertThat(node.post("/shop/echo", '"' + text + '"').result().asText().equals(text))
                .isTrue();
        eventually(() -> node.gauge("buffered") == 0);
    }

    @Test
    void answersPipelinedRequestsInOrder() throws IOException {
        try (Client client = node.connect()) {
            client.send(request("/shop/hold", "\"first\"")
                    + head("GET", "/-/ready").repeat(20)
                    + request("/shop/none", "")
                    + request("/shop/echo", "\"last\""));
            probe("first").answer.complete("held");

            assertThat(client.read().result().asText()).isEqualTo("held");
            for (int i = 0; i < 20; i++) {
                assertThat(client.read().result().asText()).isEqualTo("ready");
            }
            client.read().isProblem(404, "none");
            assertThat(client.read().result().asText()).isEqualTo("last");
            assertThat(client.post("/shop/echo", "\"more\"").result().asText()).isEqualTo("more");
        }
    }

    @Test
    void givesEachFailureItsStatus() throws IOException {
        node.post("/shop/buy", "{\"item\": ").isProblem(400, "JSON");
        node.post("/shop/buy", "{\"item\": \"a\", \"count\": 1, \"colour\": 2}").isProblem(400, "colour");
        node.post("/shop/buy", "[".repeat(100_000)).isProblem(400, "200");
        node.post("/shop/echo", "1", "Swell-Timeout: 30").isProblem(400, "Swell-Timeout", "unit");
        node.post("/shop/echo", "1", "Swell-Priority: urgent").isProblem(400, "Swell-Priority");
        node.post("/shop/echo", "1", "X-Request-Id: a b").isProblem(400, "X-Request-Id");
        node.post("/shop/%zz", "").isProblem(400, "path");
        node.ask("hello\r\n\r\n").isProblem(400, "HTTP/1.1");
        node.ask(head("POST", "/shop/echo", "Transfer-Encoding: chunked") + "zz\r\n")
                .isProblem(400, "HTTP/1.1");
        node.post("/shop/sell", "").isProblem(404, "sell");
        node.post("/shoq", "").isProblem(404, "nearest: shop");
        node.post("/private/echo", "\"a\"").isProblem(404, "http = true");
        node.post("/", "").isProblem(404, "/NAME/METHOD");
        assertThat(node.ask(head("GET", "/shop/echo")).isProblem(405, "POST").header("Allow"))
                .isEqualTo("POST");
        node.post("/" + "a".repeat(5_000), "").isProblem(414, "4096");
        node.post("/shop/echo", "", "Content-Type: image/png").isProblem(415, "application/json");
        node.post("/shop/echo", "", "Content-Encoding: br").isProblem(415, "gzip");
        node.post("/shop/echo", "", "Cookie: " + "a".repeat(20_000)).isProblem(431, "16384");
    }

    @Test
    void showsADeclaredExceptionAndHidesTheMessageOfAnyOther() throws IOException {
        JsonNode declared = buy("gold").isProblem(422, "no gold left").json();
        assertThat(declared.path("exception").asText()).isEqualTo("SoldOut");
        assertThat(declared.at("/fields/item").asText()).isEqualTo("gold");

        Response defect = buy("defect").isProblem(500, "IllegalStateException");
        assertThat(defect.body()).doesNotContain("secret").contains("\"retryable\":false");

        Response declined = buy("later").isProblem(503, "the till is busy");
        assertThat(declined.body()).contains("\"retryable\":true");
        assertThat(declined.header("Retry-After")).isEqualTo("1");
        assertThat(node.meters()
                        .get("swell.http.responses")
                        .tag("status", "500")
                        .functionCounter()
                        .count())
                .isOne();
    }

    @Test
    void answers503WithRetryAfterWhenTheQueueIsFullAnd504WhenTheTimeIsOver() throws Exception {
        try (Client running = node.connect();
                Client first = node.connect();
                Client second = node.connect()) {
            running.send(request("/narrow/hold", "\"narrow\""));
            probe("narrow").begun.get(45, SECONDS);
            node.post("/narrow/echo", "\"a\"", "Swell-Timeout: 50ms").isProblem(504);

            // In either order of arrival, the lower priority loses the only place in the queue.
            first.send(request("/narrow/echo", "\"low\"", "Swell-Priority: low"));
            second.send(request("/narrow/echo", "\"high\"", "Swell-Priority: HIGH"));
            assertThat(first.read().isProblem(503, "narrow").header("Retry-After"))
                    .matches("[1-9][0-9]*");

            probe("narrow").answer.complete("done");
            assertThat(second.read().result().asText()).isEqualTo("high");
        }
    }

    @Test
    void passesHeadersToTheHandler() throws IOException {
        String trace = "0af7651916cd43dd8448eb211c80319c";
        Response response = node.post(
                "/shop/seen",
                "",
                "X-Request-Id: order-7",
                "Swell-Timeout: 40s",
                "Swell-Priority: low",
                "traceparent: 00-" + trace + "-b7ad6b7169203331-01");

        assertThat(response.header("X-Request-Id")).isEqualTo("order-7");
        assertThat(response.result().path("requestId").asText()).isEqualTo("order-7");
        assertThat(response.result().path("traceId").asText()).isEqualTo(trace);
        assertThat(response.result().path("priority").asInt()).isEqualTo(-1);
        assertThat(response.result().path("millisLeft").asLong()).isBetween(1L, 40_000L);

        Response plain = node.post("/shop/seen", "", "Swell-Timeout: 1h", "traceparent: nonsense");
        assertThat(plain.result().path("requestId").asText()).isEqualTo(plain.header("X-Request-Id"));
        assertThat(plain.result().path("traceId").asText()).isEmpty();
        assertThat(plain.result().path("millisLeft").asLong()).isBetween(1L, 60_000L);
    }

    @Test
    void sendsCallsWithOneKeyToOneReplica() throws IOException {
        Set<String> all = new HashSet<>();
        eventually(() -> {
            all.add(node.post("/keyed/seen", "").result().path("replica").asText());
            return all.size() == 4;
        });
        Set<String> used = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            used.add(node.post("/keyed/seen", "", "Swell-Key: müller")
                    .result()
                    .path("replica")
                    .asText());
        }
        assertThat(used).hasSize(1);
    }

    @Test
    void cancelsTheCallWhenItsConnectionCloses() throws Exception {
        try (Client client = node.connect()) {
            client.send(request("/shop/hold", "\"left\""));
            probe("left").begun.get(45, SECONDS);
            assertThat(probe("left").cancelled).isNotDone();
        }
        assertThat(probe("left").cancelled.get(30, SECONDS)).isTrue();
    }

    @Test
    void keepsTheCauseOfAFailedStartFromCallers() throws IOException {
        assertThat(node.post("/broken/echo", "\"a\"")
                        .isProblem(503, "swell status")
                        .body())
                .doesNotContain("secret");
    }

    @Test
    void wakesADeploymentWithoutReplicas() throws IOException {
        assertThat(node.post("/asleep/echo", "\"up\"").result().asText()).isEqualTo("up");
    }

    @Test
    void followsTheKeyWhenItIsApplied() throws Exception {
        assertThat(node.post("/switched/seen", "").status()).isEqualTo(404);
        List<String> replicas = new ArrayList<>();
        for (boolean isServed : List.of(true, false, true)) {
            node.swell()
                    .deployments()
                    .apply("switched", ConfigFactory.parseString("http = " + isServed))
                    .toCompletableFuture()
                    .get(45, SECONDS);
            eventually(() -> node.post("/switched/seen", "").status() == (isServed ? 200 : 404));
            if (isServed) {
                replicas.add(
                        node.post("/switched/seen", "").result().path("replica").asText());
            }
        }
        assertThat(replicas.get(1)).as("no replica is replaced").isEqualTo(replicas.get(0));

        node.swell().deployments().remove("switched").toCompletableFuture().get(45, SECONDS);
        eventually(() -> node.post("/switched/seen", "").status() == 404);
    }

    @Test
    void refusesPagesOfOtherSites() throws IOException {
        node.post("/shop/echo", "\"a\"", "Origin: https://other.example").isProblem(403, "allowed-origins");
        node.post("/shop/echo", "\"a\"", "Origin: null").isProblem(403, "allowed-origins");
        node.post("/shop/echo", "\"a\"", "Host: other.example:8000").isProblem(403, "Host");
    }

    @Test
    void streamsLinesOrEventsAndKeepsTheConnection() throws IOException {
        try (Client client = node.connect()) {
            Response lines = client.post("/shop/count", "[\"lines\", 5000, 0, false]");
            assertThat(lines.header("Content-Type")).isEqualTo("application/x-ndjson");
            assertThat(lines.body())
                    .isEqualTo(IntStream.range(0, 5_000)
                            .mapToObj(i -> "\"" + i + "\"\n")
                            .collect(Collectors.joining()));

            Response events = client.post("/shop/count", "[\"events\", 2, 0, false]", EVENTS);
            assertThat(events.header("Content-Type")).isEqualTo("text/event-stream");
            assertThat(events.body()).isEqualTo("data: \"0\"\n\ndata: \"1\"\n\nevent: end\ndata: null\n\n");

            assertThat(client.post("/shop/count", "[\"empty\", 0, 0, false]").body())
                    .isEmpty();
            assertThat(client.post(
                                    "/shop/count",
                                    "[\"both\", 1, 0, false]",
                                    "Accept: application/x-ndjson, text/event-stream")
                            .body())
                    .isEqualTo("\"0\"\n");
            client.post("/shop/count", "[\"none\", -1, 0, false]", EVENTS).isProblem(422, "no numbers left");
        }
    }

    @Test
    void readsHostAndAcceptAsTheStandardSays() throws IOException {
        node.ask("POST /shop/seen HTTP/1.1\r\n\r\n").isProblem(400, "Host");
        node.post("/shop/seen", "", "Host: localhost", "Host: shop.example").isProblem(400, "Host");
        node.post("/shop/seen", "", "Host: a'b").isProblem(400, "Host");

        String count = "[\"accept\", 0, 0, false]";
        assertThat(node.post("/shop/count", count, EVENTS + ";q=0, */*").header("Content-Type"))
                .isEqualTo("application/x-ndjson");
        assertThat(node.post("/shop/count", count, "Accept: application/problem+json", EVENTS)
                        .header("Content-Type"))
                .isEqualTo("text/event-stream");
    }

    @Test
    void aFailedStreamResetsAConnectionOfHttp10() {
        String request = request("/shop/count", "[\"failed-old\", 1, 0, true]").replace("HTTP/1.1", "HTTP/1.0");

        assertThatThrownBy(() -> node.ask(request)).isInstanceOf(SocketException.class);
    }

    @Test
    void streamsToAClientOfHttp10() throws IOException {
        Response response =
                node.ask(request("/shop/count", "[\"old\", 2, 0, false]").replace("HTTP/1.1", "HTTP/1.0"));

        assertThat(response.headers()).doesNotContainKey("Transfer-Encoding");
        assertThat(response.body()).isEqualTo("\"0\"\n\"1\"\n");
    }

    @Test
    void endsAFailedStreamSoThatItCannotBeTakenForComplete() throws IOException {
        assertThat(node.post("/shop/count", "[\"failed-events\", 1, 0, true]", EVENTS)
                        .body())
                .startsWith("data: \"0\"\n\nevent: error\ndata: {")
                .contains("\"status\":422", "no numbers left")
                .doesNotContain("event: end");
        try (Client client = node.connect()) {
            assertThat(client.send(request("/shop/count", "[\"failed-lines\", 1, 0, true]"))
                            .rest())
                    .containsSubsequence("\"0\"\n", "{\"error\":{", "no numbers left")
                    .doesNotEndWith("\r\n0\r\n\r\n");
        }
    }

    @Test
    void aStreamFollowsItsReaderAndEndsWithTheConnection() throws Exception {
        try (Client client = node.connect()) {
            client.send(request("/shop/count", "[\"endless\", 1000000000, 10000, false]"))
                    .readHead();
            for (long read = 0; read < 5_000_000; read += client.chunk().length) {
                node.post("/shop/echo", "\"the stream has time to run ahead\"");
                assertThat(probe("endless").sent.get() * 10_000).isLessThan(read + 4_000_000);
            }
        }
        assertThat(probe("endless").cancelled.get(30, SECONDS)).isTrue();
    }

    private static Response buy(String item) throws IOException {
        return node.post("/shop/buy", "{\"item\": \"" + item + "\", \"count\": 1}");
    }

    private static Response post(byte[] body, String... headers) throws IOException {
        try (Client client = node.connect()) {
            return client.send(headFor("/shop/echo", body.length, headers))
                    .send(body)
                    .read();
        }
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
