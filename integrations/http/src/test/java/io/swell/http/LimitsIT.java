package io.swell.http;

import static com.acme.Shop.Local.probe;
import static io.swell.http.Client.headFor;
import static io.swell.http.Client.request;
import static io.swell.http.TestNode.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

                assertThat(node.post("/shop/length", large)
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
                clients.add(
                        node.connect().send(request("/shop/echo", '"' + "x".repeat(sizes[i % sizes.length]) + '"')));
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
