package io.swell.spring.servers;

import static io.swell.spring.servers.RunningShop.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.load.Unexplained;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What holds alike for Spring MVC and WebFlux. A subclass adds a WebSocket at {@code /chat}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
abstract class WebServerChecks {

    @RestController
    static class Books {
        final BlockingQueue<CompletableFuture<String>> held = new LinkedBlockingQueue<>();

        @GetMapping({"/held", "/ping/deep", "/actuator/held"})
        CompletableFuture<String> held() {
            CompletableFuture<String> answer = new CompletableFuture<>();
            held.add(answer);
            return answer;
        }

        @PostMapping(value = "/search", produces = MediaType.APPLICATION_JSON_VALUE)
        Flux<List<String>> search(
                @RequestBody String query, @RequestParam("rows") int rows, @RequestParam("millis") int millis) {
            return Flux.range(0, rows)
                    .map(row -> List.of("a".repeat(10_000)))
                    .delaySubscription(Duration.ofMillis(millis));
        }

        @GetMapping("/broken")
        String broken() {
            throw new IllegalStateException("expected by the test");
        }

        @GetMapping(value = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
        Flux<String> events() {
            return Flux.just("first").concatWith(Mono.fromFuture(held()));
        }

        @GetMapping(value = "/lines", produces = MediaType.APPLICATION_NDJSON_VALUE)
        Flux<Integer> lines() {
            return Flux.just(1, 2);
        }
    }

    final RunningShop shop = start(
            "--spring.profiles.active=shop",
            "--swell.deployments.shop.autoscaling.slo.wait=1ms",
            "--swell.spring.web.probes=/ping",
            "--swell.spring.max-connection-age=1s");

    abstract RunningShop start(String... arguments);

    static CompletableFuture<String> nextHeld(RunningShop shop) throws InterruptedException {
        return shop.context.getBean(Books.class).held.take();
    }

    @BeforeEach
    void awaitRest() {
        shop.awaitLoad(0, 0);
    }

    @AfterAll
    void stop() {
        shop.close();
    }

    @Test
    void requestsAreLoadAndProbesAreNot() throws InterruptedException {
        List<CompletableFuture<HttpResponse<String>>> responses = List.of(
                shop.get("/ping/deep"),
                shop.get("/actuator/held"),
                shop.get("/held", "User-Agent", "kube-probe/1.34"),
                shop.get("/held"));
        List<CompletableFuture<String>> held = List.of(nextHeld(shop), nextHeld(shop), nextHeld(shop), nextHeld(shop));
        shop.awaitLoad(1, 0);

        held.forEach(answer -> answer.complete("tea"));

        assertThat(responses).allMatch(response -> response.join().body().equals("tea"));
        shop.awaitLoad(0, 0);
    }

    @Test
    void aStatusOf5xxIsAFailureAndOneOf4xxIsNot() throws InterruptedException {
        double failed = shop.counted("swell.requests", "outcome", "handler_failed");
        double all = shop.counted("swell.requests");

        assertThat(shop.get("/nowhere").join().statusCode()).isEqualTo(404);
        assertThat(shop.get("/broken").join().statusCode()).isEqualTo(500);
        CompletableFuture<HttpResponse<String>> later = shop.get("/held");
        nextHeld(shop).completeExceptionally(new IllegalStateException("expected by the test"));
        assertThat(later.join().statusCode()).isEqualTo(500);

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(shop.counted("swell.requests")).isGreaterThanOrEqualTo(all + 3);
            assertThat(shop.counted("swell.requests", "outcome", "handler_failed"))
                    .isEqualTo(failed + 2);
        });
    }

    @Test
    void openStreamsAndWebSocketsAreNoLoad() throws InterruptedException {
        WebSocket socket = shop.webSocket("/chat", new WebSocket.Listener() {});
        Stream<String> events =
                shop.get("/events", BodyHandlers.ofLines()).join().body();
        CompletableFuture<String> lastEvent = nextHeld(shop);
        CompletableFuture<HttpResponse<String>> request = shop.get("/held");
        CompletableFuture<String> answer = nextHeld(shop);

        await().atMost(PATIENCE)
                .during(Duration.ofMillis(500))
                .until(() -> shop.status().ongoing() == 1);

        answer.complete("tea");
        lastEvent.complete("last");
        assertThat(request.join().body()).isEqualTo("tea");
        assertThat(events).map(line -> line.replace(" ", "")).contains("data:first", "data:last");
        socket.abort();
    }

    @Test
    void aSlowRequestIsLeftToItsCallerOnlyIfAChunkedBodyWasLarge() {
        try (RunningShop own = start("--spring.profiles.active=shop")) {
            Queue<Unexplained> found = new ConcurrentLinkedQueue<>();
            ActorRef<Unexplained> listener = own.swell
                    .currentSystem()
                    .systemActorOf(
                            Behaviors.receiveMessage(slow -> {
                                found.add(slow);
                                return Behaviors.same();
                            }),
                            "unexplained",
                            Props.empty());
            own.swell.currentSystem().eventStream().tell(new EventStream.Subscribe<>(Unexplained.class, listener));
            for (int quick = 0; quick < 100; quick++) {
                own.post("/search?millis=50&rows=1", 10).join();
            }

            assertThat(slow(own, 100_000, 1, found).ofCallers()).as("an upload").isOne();
            assertThat(slow(own, 10, 200, found).ofCallers()).as("an export").isOne();
            assertThat(slow(own, 10, 1, found).ofCallers()).as("a slow partner").isZero();
        }
    }

    private static Unexplained slow(RunningShop shop, int bytes, int rows, Queue<Unexplained> found) {
        shop.post("/search?millis=4000&rows=" + rows, bytes).join();
        return await().atMost(PATIENCE).until(found::poll, slow -> slow != null && slow.seconds() > 2);
    }

    @Test
    void anOldConnectionIsClosedAfterAWholeResponse() {
        HttpResponse<String> last = await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> shop.get("/lines").join(), WebServerChecks::closes);

        assertThat(last.headers().firstValue("Transfer-Encoding")).contains("chunked");
        assertThat(last.body()).isEqualTo("1\n2\n");
    }

    private static boolean closes(HttpResponse<?> response) {
        return response.headers().allValues("Connection").contains("close");
    }

    @Test
    void aNodeOfAPoolKeepsItsWebSocketsEvenWithoutADeployment() {
        try (RunningShop plain = start(
                "--swell.replica-host.pool=general",
                "--swell.replica-host.node-id=one",
                "--swell.longest-job=10m",
                "--swell.spring.max-connection-age=")) {
            WebSocket socket = plain.webSocket("/chat", new WebSocket.Listener() {});
            assertThat(closes(plain.get("/lines").join())).isFalse();

            CompletableFuture<Void> closed = CompletableFuture.runAsync(plain::close, task -> new Thread(task).start());
            await().atMost(PATIENCE).until(() -> closes(plain.get("/lines").join()));
            plain.webSocket("/chat", new WebSocket.Listener() {}).abort(); // a handshake is not told to close
            // Longer than a node waits for further requests.
            await().atMost(PATIENCE)
                    .during(Duration.ofSeconds(6))
                    .until(() -> !closed.isDone() && !socket.isInputClosed());
            socket.abort();

            assertThat(closed).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void aWaitForATurnHasAnEnd() throws InterruptedException {
        try (RunningShop limited = start(
                "--spring.profiles.active=shop",
                "--swell.deployments.shop.max-ongoing-requests=1",
                "--swell.handle.request-timeout=100ms")) {
            CompletableFuture<HttpResponse<String>> running = limited.get("/held");
            CompletableFuture<String> answer = nextHeld(limited);

            assertThat(limited.get("/held").join().statusCode()).isEqualTo(503);

            answer.complete("tea");
            assertThat(running.join().body()).isEqualTo("tea");
            assertThat(limited.context.getBean(Books.class).held).isEmpty();
        }
    }
}
