package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.spring.boot.SwellAutoConfiguration;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application with a real server, and its client. */
final class RunningShop implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    @ImportAutoConfiguration(SwellAutoConfiguration.class)
    static class WithSwell {
        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    final ConfigurableApplicationContext context;
    final Swell swell;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String address;

    RunningShop(Class<?> application, WebApplicationType type, String... arguments) {
        context = new SpringApplicationBuilder(application, WithSwell.class)
                .web(type)
                .properties("swell.metrics-pusher.interval=100ms")
                .registerShutdownHook(false)
                .run(arguments);
        swell = context.getBean(Swell.class);
        address = "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    }

    CompletableFuture<HttpResponse<String>> get(String path, String... headers) {
        return get(path, BodyHandlers.ofString(), headers);
    }

    <T> CompletableFuture<HttpResponse<T>> get(String path, BodyHandler<T> body, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + address + path)).timeout(PATIENCE);
        return http.sendAsync((headers.length == 0 ? request : request.headers(headers)).build(), body);
    }

    /** Without a length. */
    CompletableFuture<HttpResponse<String>> post(String path, int bytes) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .timeout(PATIENCE)
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.fromPublisher(BodyPublishers.ofString("a".repeat(bytes))))
                .build();
        return http.sendAsync(request, BodyHandlers.ofString());
    }

    WebSocket webSocket(String path, WebSocket.Listener listener) {
        return http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + address + path), listener)
                .join();
    }

    DeploymentStatus status() {
        return swell.status(Duration.ofSeconds(1))
                .toCompletableFuture()
                .join()
                .deployments()
                .get(0);
    }

    void awaitLoad(int ongoing, int queued) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            DeploymentStatus shop = status();
            assertThat(List.of(shop.ongoing(), shop.queued())).containsExactly(ongoing, queued);
        });
    }

    double counted(String name, String... tags) {
        return context.getBean(MeterRegistry.class).find(name).tags(tags).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Override
    public void close() {
        context.close();
    }
}
