package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import akka.NotUsed;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.replica.RequestContext;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.ReleasedVersion;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

/** The node of a service is replaced by one of the present version, while nodes of both versions call it from Java and over HTTP. */
class ServiceUpgradeIT {

    private static final Duration LONG = Duration.ofMinutes(3);

    /** More than a stream sends before its reader asks for more. */
    private static final int ELEMENTS = 1_000;

    public record Order(String item, List<Integer> sizes, Optional<LocalDate> due, BigDecimal price) {}

    public record Receipt(Order order, String node) {}

    public static final class SoldOut extends Exception {
        private static final long serialVersionUID = 1;

        private final int left;

        public SoldOut(String message, int left) {
            super(message);
            this.left = left;
        }
    }

    public static class Payment {
        int cents;
    }

    public static final class Refund extends Payment {
        String reason = "";

        @Override
        public String toString() {
            return "refund of " + cents + " for " + reason;
        }
    }

    public record Foreign(
            scala.Option<Order> order, scala.collection.immutable.Seq<String> tags, Path path, TimeZone zone) {}

    public interface Shop {
        Receipt buy(Order order) throws SoldOut;

        Source<Integer, NotUsed> count(int to);

        default byte[] copy(byte[] content) {
            return content;
        }

        default Source<byte[], NotUsed> twice(byte[] content) {
            return Source.from(List.of(content, content));
        }

        /** Fails after its first element. */
        Source<Receipt, NotUsed> receipts(Order order);

        String tenant();

        default Foreign foreign(Foreign values) {
            return values;
        }

        default void query() throws SQLException {
            throw new SQLException("offline", "08001");
        }

        default List<Payment> payments() {
            Refund refund = new Refund();
            refund.cents = 5;
            refund.reason = "broken";
            return List.of(refund);
        }
    }

    /** A program that uses only what the released version has. It calls the service for each line of its input. */
    record ShopNode(String name) implements Shop {

        @Override
        public Receipt buy(Order order) throws SoldOut {
            if (order.sizes().isEmpty()) {
                throw new SoldOut("no " + order.item(), 3);
            }
            return new Receipt(order, name);
        }

        @Override
        public Source<Integer, NotUsed> count(int to) {
            return Source.range(1, to);
        }

        @Override
        public Source<Receipt, NotUsed> receipts(Order order) {
            return Source.range(1, 2).map(number -> {
                if (number == 2) {
                    throw new IllegalStateException("out of paper");
                }
                return new Receipt(order, name);
            });
        }

        @Override
        public String tenant() {
            return RequestContext.current().orElseThrow().baggage().getOrDefault("tenant", "none");
        }

        /** Takes the node's name and its configuration. */
        public static void main(String[] arguments) throws Exception {
            NodeBuilder node = EchoedValues.register(Swell.node(ConfigFactory.parseString(arguments[1])))
                    .values(types -> types.accept(Refund.class))
                    .service("shop", Shop.class, replica -> new ShopNode(arguments[0]));
            node.interceptCalls(call -> call.putBaggage("tenant", "acme"));
            Swell swell = node.start();
            System.out.println("url=" + swell.http().orElseThrow());
            Shop shop = swell.client("shop", Shop.class);
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                try {
                    System.out.println(
                            "java: " + (line.equals("values") ? sendValues(shop, swell) : call(shop, swell)));
                } catch (Exception e) {
                    System.out.println("java: " + e);
                }
            }
            Runtime.getRuntime().halt(0);
        }

        private static String sendValues(Shop shop, Swell swell) throws Exception {
            Order order = new Order("tea", List.of(), Optional.empty(), BigDecimal.ONE);
            Foreign foreign = new Foreign(
                    scala.Option.apply(order),
                    CollectionConverters.asScala(List.of("a")).toList(),
                    Path.of("/a"),
                    TimeZone.getTimeZone("Europe/Oslo"));
            String state = "";
            try {
                shop.query();
            } catch (SQLException e) {
                state = e.getSQLState();
            }
            List<String> streamed = shop.receipts(order)
                    .map(receipt -> "same order " + receipt.order().equals(order))
                    .recover(Exception.class, () -> "failed")
                    .runWith(Sink.seq(), swell.system())
                    .toCompletableFuture()
                    .get(LONG.toSeconds(), TimeUnit.SECONDS);
            return "stream %s, tenant %s, %s, state %s, same foreign %s, differences %s"
                    .formatted(
                            streamed,
                            shop.tenant(),
                            shop.payments().get(0),
                            state,
                            shop.foreign(foreign).equals(foreign),
                            EchoedValues.differences(swell));
        }

        private static String call(Shop shop, Swell swell) throws Exception {
            Order order =
                    new Order("tea", List.of(2, 1), Optional.of(LocalDate.of(2027, 1, 2)), new BigDecimal("1.50"));
            Receipt receipt = shop.buy(order);
            List<Integer> numbers = shop.count(ELEMENTS)
                    .runWith(Sink.seq(), swell.system())
                    .toCompletableFuture()
                    .get(LONG.toSeconds(), TimeUnit.SECONDS);
            try {
                return "unexpected " + shop.buy(new Order("milk", List.of(), Optional.empty(), BigDecimal.ONE));
            } catch (SoldOut e) {
                return "same order %s, whole stream %s, %s, by %s"
                        .formatted(
                                receipt.order().equals(order),
                                numbers.equals(numbers()),
                                e.getMessage() + " " + e.left,
                                receipt.node());
            }
        }
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Integer> ports = FreePorts.several(4);
    private final List<ForkedJvm> nodes = new ArrayList<>();

    @AfterEach
    void stopNodes() {
        nodes.forEach(ForkedJvm::close);
    }

    @Test
    void callersOfBothVersionsGetTheSameAnswersFromReplicasOfBoth() throws Exception {
        String released = ReleasedVersion.classPathWith(ShopNode.class);
        String present = ForkedJvmCommand.testsClassPath();
        ForkedJvm oldHost = start("old-host", "controller, handle, replica", released);
        List<ForkedJvm> callers =
                List.of(start("old-caller", "handle", released), start("new-caller", "handle", present));
        for (ForkedJvm caller : callers) {
            assertThat(callInAllWays(caller)).isEqualTo("old-host");
            assertValuesArrive(caller);
            assertUnknownMethodIsRefused(caller);
            assertThat(upload(caller).body()).isEqualTo("raw");
        }

        ForkedJvm newHost = start("new-host", "controller, handle, replica", present);
        callInAllWays(newHost);
        oldHost.terminate();

        long deadline = System.nanoTime() + LONG.toNanos();
        while (oldHost.isAlive() && System.nanoTime() - deadline < 0) {
            for (ForkedJvm caller : callers) {
                callInAllWays(caller);
                assertUnknownMethodIsRefused(caller);
            }
        }
        assertThat(oldHost.isAlive()).as(oldHost::tail).isFalse();
        for (ForkedJvm caller : callers) {
            assertThat(callInAllWays(caller)).isEqualTo("new-host");
            assertUnknownMethodIsRefused(caller);
            assertThat(upload(caller).body()).isEqualTo("raw");
        }
        callers.forEach(ServiceUpgradeIT::assertValuesArrive);
        for (ForkedJvm node : nodes) {
            assertThat(node.output().all()).noneMatch(line -> line.contains("Failed to deserialize"));
        }
    }

    private void assertUnknownMethodIsRefused(ForkedJvm caller) throws Exception {
        assertThat(post(caller, "sell", "1").statusCode()).isEqualTo(404);
    }

    /** Between two nodes of the released version, this shows that the values arrived whole before. */
    private static void assertValuesArrive(ForkedJvm caller) {
        int from = caller.output().position();
        caller.send("values");
        assertThat(caller.output().awaitFrom(from, "its values", LONG, line -> line.startsWith("java: ")))
                .isEqualTo(
                        "java: stream [same order true, failed], tenant acme, refund of 5 for broken, state 08001, same foreign true, differences []");
    }

    /** Returns the name of the node that answered the call from Java. */
    private String callInAllWays(ForkedJvm caller) throws Exception {
        int from = caller.output().position();
        caller.send("call");
        String java = caller.output().awaitFrom(from, "its answers", LONG, line -> line.startsWith("java: "));
        assertThat(java).as(caller::tail).startsWith("java: same order true, whole stream true, no milk 3, by ");

        String order = "{\"item\":\"tea\",\"sizes\":[2,1],\"due\":\"2027-01-02\",\"price\":1.50}";
        assertThat(post(caller, "buy", order).body()).startsWith("{\"order\":" + order + ",\"node\":");
        assertThat(post(caller, "count", String.valueOf(ELEMENTS)).body().lines())
                .containsExactlyElementsOf(
                        numbers().stream().map(String::valueOf).toList());
        HttpResponse<String> soldOut = post(caller, "buy", order.replace("2,1", ""));
        assertThat(soldOut.statusCode()).as(soldOut.body()).isEqualTo(422);
        assertThat(soldOut.body()).contains("no tea");
        String base64 = '"' + "QUJD".repeat(1_000) + '"';
        assertThat(post(caller, "copy", base64).body().strip()).isEqualTo(base64);
        assertThat(post(caller, "twice", base64).body().lines()).containsExactly(base64, base64);
        assertThat(post(caller, "buy", "{tea").body()).contains("\"status\":400", "not JSON");
        return java.substring(java.lastIndexOf(' ') + 1);
    }

    private HttpResponse<String> upload(ForkedJvm node) throws Exception {
        return post(node, "copy", "raw", "application/octet-stream");
    }

    private HttpResponse<String> post(ForkedJvm node, String method, String json) throws Exception {
        return post(node, method, json, "text/plain");
    }

    private HttpResponse<String> post(ForkedJvm node, String method, String json, String type) throws Exception {
        URI url = URI.create(
                node.awaitLine("the URL", LONG, line -> line.startsWith("url=")).substring(4));
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(url.resolve("/shop/" + method))
                        .headers("Content-Type", type, "Accept", type.equals("text/plain") ? "*/*" : type)
                        .POST(BodyPublishers.ofString(json))
                        .timeout(LONG)
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as(() -> url + ": " + response.body()
                        + nodes.stream().map(ForkedJvm::tail).toList())
                .isLessThan(500);
        return response;
    }

    private static List<Integer> numbers() {
        return IntStream.rangeClosed(1, ELEMENTS).boxed().toList();
    }

    private ForkedJvm start(String name, String roles, String classPath) {
        String config = """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster {
                  seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s]
                  failure-detector.acceptable-heartbeat-pause = 60s
                  shutdown-after-unsuccessful-join-seed-nodes = 5m
                }
                swell {
                  cluster.state-folder = null
                  handle.request-timeout = 2m
                  http { enabled = true, port = 0 }
                  deployments { echo.replicas = 1, echo-handler.replicas = 1 }
                  replica-host.resources.cpu = 10
                  deployments.shop { http = true, replicas = 1 }
                }
                """.formatted(ports.get(nodes.size()), ports.get(0), roles);
        ForkedJvm node = ForkedJvm.of(ShopNode.class, name, config)
                .jvmFlags("-Xmx192m")
                .classPath(classPath)
                .start(name);
        nodes.add(node);
        node.awaitLine("the URL", LONG, line -> line.startsWith("url="));
        return node;
    }
}
