package com.example.shop;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.ArrayList;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.List;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends the shop a calm time and a rush in turns, and prints Swell's advice after each rush. */
@Profile("demo")
@Component
class DemoCustomers {

    private static final int SECONDS = 30;

    /** The page's own time, and {@code slo.wait}. */
    private static final Duration LATE = Duration.ofMillis(510 + 500);

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI offers;
    private final URI swell;

    DemoCustomers(@Value("${server.port:8080}") int port, @Value("${swell.management.port:25580}") int swellPort) {
        offers = URI.create("http://127.0.0.1:" + port + "/offers");
        swell = URI.create("http://127.0.0.1:" + swellPort + "/");
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        System.out.println("The live page is at " + swell + ", and the advice comes in about a minute. Ctrl-C ends the demo.");
        Thread thread = new Thread(this::visit, "customers");
        thread.setDaemon(true);
        thread.start();
    }

    private void visit() {
        try {
            while (true) {
                send(6);
                send(28);
                printAdvice();
            }
        } catch (IOException | InterruptedException e) {
            System.out.println("The demo has ended: " + e);
        }
    }

    private void send(int perSecond) throws InterruptedException {
        List<CompletableFuture<Boolean>> areLate = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < SECONDS * perSecond; i++) {
            long due = begun + TimeUnit.SECONDS.toNanos(i) / perSecond;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            areLate.add(http.sendAsync(HttpRequest.newBuilder(offers).build(), BodyHandlers.discarding())
                    .handle((response, failure) -> failure != null || System.nanoTime() - due > LATE.toNanos()));
        }
        long late = areLate.stream().filter(CompletableFuture::join).count();
        System.out.printf("%d requests a second: %d of %d were late%n", perSecond, late, areLate.size());
    }

    private void printAdvice() throws IOException, InterruptedException {
        HttpRequest status = HttpRequest.newBuilder(swell.resolve("deployments/shop")).build();
        for (JsonNode cure : new JsonMapper().readTree(http.send(status, BodyHandlers.ofString()).body()).at("/remedies/cures")) {
            System.out.println("Advice: " + cure.path("sentence").asString());
        }
    }
}
