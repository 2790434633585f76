package io.swell.spring.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The probes of the chart, with Swell switched on and off. */
@Timeout(300)
class ApplicationHealthIT {

    @EnableAutoConfiguration
    static class Application {
        volatile CompletableFuture<Health> database =
                CompletableFuture.completedFuture(Health.up().build());

        @Bean
        HealthIndicator ordersHealthIndicator() {
            return () -> database.join();
        }
    }

    private final HttpClient http = HttpClient.newHttpClient();
    private int port;

    private String ask(String path) {
        HttpResponse<String> response = http.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        return response.statusCode() + " " + response.body().strip();
    }

    private void awaitProbes(String alive, String ready) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
            assertThat(ask("/alive")).startsWith(alive);
            assertThat(ask("/ready")).startsWith(ready);
        });
    }

    private ConfigurableApplicationContext start(boolean withSwell, Path platform) throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(
                platform,
                "akka.remote.artery.canonical.hostname = ${POD_IP}, swell.management { enabled = true, port = " + port
                        + " }");
        return new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .properties(
                        "management.endpoint.health.group.readiness.include=readinessState,orders",
                        "swell.management.enabled=true",
                        "swell.enabled=" + withSwell)
                .run(withSwell ? "--swell.management.port=" + port : "--SWELL_PLATFORM_CONFIG=" + platform);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void probesFollowStatesAndHealthGroups(boolean withSwell, @TempDir Path folder) throws IOException {
        ApplicationHealth health;
        try (ConfigurableApplicationContext context = start(withSwell, folder.resolve("platform.conf"))) {
            Application application = context.getBean(Application.class);
            awaitProbes("200", "200");

            application.database = new CompletableFuture<>();
            awaitProbes("200", "503 the application's health group readiness has not answered");
            application.database.complete(Health.down().build());
            awaitProbes("200", "503 the application's health group readiness is DOWN");
            application.database = CompletableFuture.completedFuture(Health.up().build());

            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            awaitProbes("200", "503 the application refuses traffic");
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            awaitProbes("503 the application says that it is broken", "200");
            AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
            awaitProbes("200", "200");

            health = context.getBean(ApplicationHealth.class);
        }
        assertThat(health.whyNotReady()).as("when closing, the node decides").isCompletedWithValue(Optional.empty());
    }
}
