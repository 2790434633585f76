package io.swell.http;

import static com.acme.Shop.Local.probe;
import static io.swell.http.Client.headFor;
import static io.swell.http.Client.request;
import static io.swell.http.TestNode.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class LimitsIT {

    @Test
    void endsSlowClientsButNotSlowCalls() throws Exception {
        try (TestNode node = TestNode.start("swell.http { client-timeout = 2s, idle-timeout = 2s }")) {
            node.post("/shop/echo", "\"warm\"");
            try (Client waiting = node.connect().send(request("/shop/hold", "\"slow call\""));
                    Client silent = node.connect();
                    Client halfHead = node.connect().send("POST /shop/echo HTTP/1.1\r\nHo");
                    Client halfBody = node.connect().send(headFor("/shop/echo", 100) + "\"a");
                    Client idle = node.connect().send(request("/shop/echo", "\"a\""));
                    Client unreadAnswer = node.connect().send(request("/shop/text", "4000000"));
                    Client unreadStream =
                            node.connect().send(request("/shop/count", "[\"unread\", 1000000000, 1000, false]"))) {
                halfHead.read().isProblem(408, "client-timeout");
                halfBody.read().isProblem(408, "client-timeout");
                assertThat(silent.rest()).isEmpty();
                assertThat(idle.rest()).startsWith("HTTP/1.1 200");
                assertThat(probe("unread").cancelled.get(45, SECONDS)).isTrue();
                assertThat(unreadStream.readHead().status()).isEqualTo(200);
                assertThat(unreadAnswer.readHead().status()).isEqualTo(200);
                eventually(() -> node.gauge("buffered") < 100);
                assertThat(unreadAnswer.rest().length()).isLessThan(4_000_000);

                probe("slow call").answer.complete("late");
                assertThat(waiting.read().result().asText()).isEqualTo("late");
            }
        }
    }

    @Test
    void largeBodiesShareTheMemoryAndLeaveRoomForSmallOnes() throws Exception {
        String large = '"' + "x".repeat(700_000) + '"';
        try (TestNode node = TestNode.start("swell.http.max-buffered-size = 1MiB")) {
            try (Client announcing = node.connect().send(headFor("/shop/length", 700_000))) {
                assertThat(node.post("/shop/length", large).result().asInt()).isEqualTo(700_000);

                announcing.send(" ".repeat(699_999));
                eventually(() -> node.gauge("buffered") == 699_999);

                assertThat(node.post("/shop/length", large, "Swell-Timeout: 100ms")
                                .isProblem(503, "max-buffered-size")
                                .header("Retry-After"))
                        .isEqualTo("1");
                assertThat(node.post("/shop/length", "\"small\"").result().asInt())
                        .isEqualTo(5);
            }
            eventually(() -> node.gauge("buffered") == 0);
            assertThat(node.post("/shop/length", large).result().asInt()).isEqualTo(700_000);
            assertThat(node.post("/shop/text", "5000000").result().asText().length())
                    .isEqualTo(5_000_000);
            node.post("/shop/length", " ".repeat(800_000)).isProblem(413, "786432", "max-buffered-size");
        }
    }

    @Test
    void uploadsWithoutMemoryWaitAndScaleTheirDeployment() throws Exception {
        String name = "x".repeat(12_000);
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestNode node = TestNode.start("""
                swell.http.max-buffered-size = 1MiB
                swell.handle.request-timeout = 3m
                swell.deployments.shop.autoscaling {
                  min-replicas = 1, max-replicas = 2, target-ongoing-requests = 4, look-back-period = 2s, upscale-delay = 1s
                }
                """)) {
            List<Future<Client.Response>> uploads = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                uploads.add(threads.submit(() -> node.post("/shop/hold", '"' + name + '"' + " ".repeat(500_000))));
            }
            eventually(() -> node.gauge("waiting.uploads") == 9);

            eventually(() -> node.swell()
                            .status(Duration.ofSeconds(30))
                            .toCompletableFuture()
                            .get()
                            .deployments()
                            .get(0)
                            .running()
                    == 2);
            probe(name).answer.complete("served");

            for (Future<Client.Response> upload : uploads) {
                assertThat(upload.get(45, SECONDS).result().asText()).isEqualTo("served");
            }
            eventually(() -> node.gauge("buffered") == 0 && node.gauge("waiting.uploads") == 0);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aReaderKeepsItsResponseWhileOthersTakeMuchMemory() throws Exception {
        try (TestNode node = TestNode.start("swell.http { max-buffered-size = 2MiB, idle-timeout = 2s }");
                Client slow = node.connect().send(request("/shop/text", "5000000", "Connection: close"))) {
            assertThat(slow.readHead().status()).isEqualTo(200);
            try (Client clock = node.connect().send(request("/shop/echo", "\"a\""))) {
                clock.rest(); // lasts as long as the idle timeout
            }

            assertThat(slow.rest().length()).isEqualTo(5_000_003);
        }
    }

    @Test
    void aConnectionBeyondTheLimitReplacesAnIdleOneButNoneWithACall() throws Exception {
        try (TestNode node = TestNode.start("swell.http.max-connections = 2");
                Client busy = node.connect().send(request("/shop/hold", "\"busy\""));
                Client other = node.connect().send(request("/shop/hold", "\"other\""))) {
            probe("busy").begun.get(45, SECONDS);
            probe("other").begun.get(45, SECONDS);
            node.post("/shop/echo", "\"a\"").isProblem(503, "max-connections");

            probe("other").answer.complete("idle now");
            other.read().result();
            eventually(() -> node.post("/shop/echo", "\"a\"").status() == 200);

            assertThat(other.rest()).isEmpty();
            probe("busy").answer.complete("still here");
            assertThat(busy.read().result().asText()).isEqualTo("still here");
        }
    }

    @Test
    void theDefaultLimitsRefuseNothingOfAHealthyLoad() throws IOException {
        List<Client> clients = new ArrayList<>();
        try (TestNode node = TestNode.start("")) {
            int[] sizes = {0, 100, 16_382, 16_383, 65_534, 70_000};
            for (int i = 0; i < 200; i++) {
                clients.add(node.connect()
                        .send(request("/shop/echo", '"' + "x".repeat(sizes[i % sizes.length]) + '"')));
            }
            for (int i = 0; i < clients.size(); i++) {
                try (Client client = clients.get(i)) {
                    assertThat(client.read().result().asText().length()).isEqualTo(sizes[i % sizes.length]);
                }
            }
            eventually(() -> node.gauge("buffered") == 0 && node.gauge("connections") == 0);
        }
    }
}
